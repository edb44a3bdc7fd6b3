/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import java.util.Map;
import java.util.Set;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.MethodMetadata;

/**
 * Applies Boot's switches to a bean method {@code NAMEHealthIndicator}. Unlike Boot's {@code
 * ConditionalOnEnabledHealthIndicator}, the switch for all indicators spares an indicator that a
 * health group lists. Boot would otherwise refuse to start an application that has both that switch
 * and the manual's groups.
 */
final class HealthSwitch extends SpringBootCondition {

  private static final String DEFAULTS = "management.health.defaults.enabled";

  /** Boot requires the indicators of both lists to exist. */
  record Group(@DefaultValue Set<String> include, @DefaultValue Set<String> exclude) {}

  @Override
  public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata method) {
    String name = ((MethodMetadata) method).getMethodName().replace("HealthIndicator", "");
    String key = "management.health." + DataObjectPropertyName.toDashedForm(name) + ".enabled";
    Binder binder = Binder.get(context.getEnvironment());
    return binder
        .bind(key, Boolean.class)
        .map(isOn -> new ConditionOutcome(isOn, key + " is " + isOn))
        .orElseGet(() -> withoutOwnSwitch(binder, name));
  }

  private static ConditionOutcome withoutOwnSwitch(Binder binder, String name) {
    if (binder.bind(DEFAULTS, Boolean.class).orElse(true)) {
      return ConditionOutcome.match(DEFAULTS + " is not false");
    }
    Map<String, Group> groups =
        binder
            .bind("management.endpoint.health.group", Bindable.mapOf(String.class, Group.class))
            .orElse(Map.of());
    return groups.values().stream()
            .anyMatch(group -> group.include().contains(name) || group.exclude().contains(name))
        ? ConditionOutcome.match("a health group lists " + name)
        : ConditionOutcome.noMatch(DEFAULTS + " is false, and no health group lists " + name);
  }
}
