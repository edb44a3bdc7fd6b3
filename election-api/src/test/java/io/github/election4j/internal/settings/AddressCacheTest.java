/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("AddressCache")
class AddressCacheTest {

  /**
   * In the test cases, an empty column means that the property is not set, and an expected value of
   * -1 means no limit.
   */
  @ParameterizedTest
  @CsvSource({
    "    ,     ,    ,    , 30, 30",
    "1   ,     ,    ,    , 1, 30",
    "1   , 60  ,    ,    , 1, 60",
    "+90 , 60  ,    ,    , 90, 90",
    "    , 0x40,    ,    , 64, 64",
    "0x40, 5   ,    ,    , 5, 30",
    "1   ,     , 100,    , 101, 130",
    "    ,     , 10 , 200, 40, 230",
    "0   ,     , 100,    , 0, 130",
    "    ,     , -5 ,    , 30, 30",
    "-1  , 5   ,    ,    , -1, -1",
    "1   , -1  ,    ,    , 1, -1",
    "2147483647, , 2147483647, , 4294967294, 4294967294"
  })
  @DisplayName(
      "AddressCache derives the JDK's DNS cache time from the JVM properties, and a worst"
          + " case for properties that were set too late")
  void ages(
      String ttl, String systemTtl, String stale, String systemStale, long stated, long longest) {
    Map<String, String> security = new HashMap<>();
    security.put("networkaddress.cache.ttl", ttl);
    security.put("networkaddress.cache.stale.ttl", stale);
    Map<String, String> system = new HashMap<>();
    system.put("sun.net.inetaddr.ttl", systemTtl);
    system.put("sun.net.inetaddr.stale.ttl", systemStale);

    AddressCache cache = new AddressCache(security::get, system::get);

    assertEquals(stated, cache.stated().map(Duration::toSeconds).orElse(-1L));
    assertEquals(longest, cache.longest().map(Duration::toSeconds).orElse(-1L));
  }
}
