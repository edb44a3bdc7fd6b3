/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.event.EventKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The diagrams of election draw")
class DrawingTest {

  private static final Path GOLDEN = Path.of("..", "module-info-docs", "demo.svg");

  /**
   * The number of lines at the beginning of the recorded demo log that cover the start-up and the
   * first failover.
   */
  private static final int TAKEOVER = 43;

  private static final Pattern SVG =
      Pattern.compile("<svg class=\"(wide|narrow)\".*?</svg>", Pattern.DOTALL);
  private static final Pattern WORD =
      Pattern.compile(
          "<text x=\"([^\"]+)\" y=\"([^\"]+)\" font-size=\"(\\d+)\""
              + " text-anchor=\"start\">([^<]*)</text>");

  /** The bounding box of a label. */
  private record Place(double left, double top, double right, double bottom, String text) {

    boolean touches(Place other) {
      return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo", "busy", "many", "long-names"})
  @DisplayName(
      "election draw keeps labels inside the diagram and does not let them overlap, in both"
          + " the wide and the narrow layout")
  void wordsDoNotOverlap(String log) throws IOException {
    Matcher drawings = SVG.matcher(Logs.page(picture(log)));
    int count = 0;
    while (drawings.find()) {
      int width = drawings.group(1).equals("wide") ? SceneDrawing.WIDE : SceneDrawing.NARROW;
      List<Place> places = places(drawings.group());
      for (int index = 0; index < places.size(); index++) {
        Place place = places.get(index);
        assertTrue(place.left >= 0 && place.right <= width, () -> place + " of " + width);
        for (Place other : places.subList(0, index)) {
          assertFalse(place.touches(other), () -> place + " on " + other);
        }
      }
      count++;
    }
    assertTrue(count >= 4, "a legend and a scene, twice: " + count);
  }

  /**
   * Returns the bounding boxes of all labels. The boxes leave room for glyphs that extend below the
   * baseline, and for the widest common font.
   */
  private static List<Place> places(String drawing) {
    List<Place> places = new ArrayList<>();
    Matcher word = WORD.matcher(drawing);
    while (word.find()) {
      double x = Double.parseDouble(word.group(1));
      double y = Double.parseDouble(word.group(2));
      int size = Integer.parseInt(word.group(3));
      String text = word.group(4);
      places.add(
          new Place(x, y - size * 0.8, x + Canvas.widthOf(text, size) - 0.2, y + size * 0.2, text));
    }
    assertEquals(drawing.split("<text", -1).length - 1, places.size());
    return places;
  }

  private static Picture picture(String log) throws IOException {
    return switch (log) {
      case "demo" -> Logs.picture(Logs.DEMO);
      case "busy" -> Logs.picture(Logs.BUSY);
      case "many" -> Logs.read(Logs.longLog(200, 15));
      default ->
          Logs.read(
              new Logs()
                  .event(0, "a".repeat(128), EventKind.STARTED, Long.MAX_VALUE, "follower")
                  .event(1, "b".repeat(128), EventKind.STARTED, 1, "observer")
                  .event(9, "b".repeat(128), EventKind.STOPPED, 1, "closed")
                  .text());
    };
  }

  @Test
  @DisplayName(
      "The HTML page from election draw shows a timeline for every member, and shows each"
          + " event both in a diagram and as text")
  void isComplete() throws IOException {
    Picture picture = Logs.picture(Logs.DEMO);
    History history = picture.histories().getFirst();
    String page = Logs.page(picture);
    assertEquals(history.scenes().size() * 2 * 3, count(page, "<line class=\"lane\""));
    String gained = history.lanes().getFirst().marks().getFirst().text();
    assertEquals(2, count(page, "<title>" + gained));
    assertEquals(1, count(page, "<li>" + gained));
    assertEquals(
        2 * history.arrows().size(),
        count(page, "<line class=\"vote\"") - 2 + count(page, "<line class=\"promise\"") - 2);
  }

  @Test
  @DisplayName(
      "The HTML page from election draw escapes text from the log, and does not run scripts"
          + " or load external resources")
  void isHarmless() throws IOException {
    String evil = "</title><script>alert('1')</script><img src=x onerror=\"alert(1)\">&\u202e";
    String page =
        Logs.page(
            Logs.read(
                new Logs()
                    .event(0, "a", EventKind.WARNING, 1, "follower")
                    .with("message", evil)
                    .text()));
    assertFalse(page.contains("<script"));
    assertFalse(page.contains("<img"));
    assertFalse(page.contains("\u202e"));
    assertTrue(page.contains("&lt;script&gt;alert(&#39;1&#39;)"));
    assertTrue(page.contains("default-src 'none'; style-src 'unsafe-inline'"));
    assertFalse(Pattern.compile("(src|href)=\"(?!data:,)").matcher(page).find());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The size of the HTML page from election draw grows at most linearly with the number"
          + " of events")
  void isLinear() throws IOException {
    int one = Logs.page(Logs.read(Logs.longLog(1_000, 5))).length();
    int two = Logs.page(Logs.read(Logs.longLog(2_000, 5))).length();
    assertTrue(two < 2.1 * one, one + " and " + two);
  }

  @Test
  @DisplayName(
      "History.within() returns only the leaderless periods that overlap the given time range")
  void looksAtNothingElse() {
    List<History.Gap> gaps = new ArrayList<>();
    for (int index = 0; index < 1_000; index++) {
      gaps.add(new History.Gap(index * 10L, index * 10L + 5));
    }
    History.Scene scene = new History.Scene(5_003, 5_021, 5_003, "");
    assertEquals(gaps.subList(500, 503), History.within(gaps, scene));
  }

  @Test
  @DisplayName("The HTML page from election draw has a separate section for each group")
  void groups() throws IOException {
    String line = new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();
    String page = Logs.page(Logs.read(line + "\n" + line.replace("\"g\"", "\"h\"")));
    assertTrue(page.contains(" g</h1>"));
    assertTrue(page.contains(" h</h1>"));
  }

  @Test
  @DisplayName(
      "The diagram that election draw produces for the recorded demo's first failover is identical"
          + " to the image in the README")
  void goldenDrawing() throws IOException {
    String takeover =
        Files.readString(Logs.DEMO).lines().limit(TAKEOVER).collect(Collectors.joining("\n"));
    StringBuilder drawn = new StringBuilder();
    Logs.read(takeover).write(true, drawn::append);
    String drawing = drawn.toString();
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(GOLDEN, drawing);
    }
    assertEquals(
        Files.readString(GOLDEN),
        drawing,
        "module-info-docs/demo.svg is stale; to write it again: head -n %d election-cli/%s"
                .formatted(TAKEOVER, Logs.DEMO)
            + " | election draw --svg --to module-info-docs/demo.svg");
  }

  private static int count(String page, String part) {
    return page.split(Pattern.quote(part), -1).length - 1;
  }
}
