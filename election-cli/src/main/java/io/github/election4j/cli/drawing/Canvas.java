/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import io.github.election4j.wire.PlainText;

/** Writes HTML and SVG. All text is escaped, so that it cannot be interpreted as markup. */
final class Canvas {

  /** The width of a character in the widest common monospaced font, relative to the font size. */
  static final double GLYPH_WIDTH = 0.61;

  private final StringBuilder out = new StringBuilder();

  static double widthOf(String text, int size) {
    return text.length() * GLYPH_WIDTH * size;
  }

  /** Truncates a string with an ellipsis if it does not fit the given width. */
  static String fit(String text, double width, int size) {
    int maxLength = (int) (width / (GLYPH_WIDTH * size));
    if (text.length() <= maxLength) {
      return text;
    }
    return maxLength < 2 ? "" : text.substring(0, maxLength - 1) + "…";
  }

  /** Adds markup without escaping it, so the markup must be trusted. */
  Canvas raw(String markup) {
    out.append(markup);
    return this;
  }

  Canvas text(String any) {
    return raw(
        PlainText.line(any)
            .replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace(">", "&gt;")
            .replace("\"", "&quot;")
            .replace("'", "&#39;"));
  }

  Canvas element(String name, String any) {
    return raw("<" + name + ">").text(any).raw("</" + name + ">\n");
  }

  void word(double x, double baseline, int size, String text) {
    raw("<text").numbers("x y font-size", x, baseline, size);
    raw(" text-anchor=\"start\">").text(text).raw("</text>\n");
  }

  void area(String style, double x, double y, double width, double height, String tooltip) {
    shape("rect", style, tooltip, "x y width height", x, y, width, height);
  }

  void line(String style, double x1, double y1, double x2, double y2, String tooltip) {
    shape("line", style, tooltip, "x1 y1 x2 y2", x1, y1, x2, y2);
  }

  void dot(String style, double x, double y, String tooltip) {
    shape("circle", style, tooltip, "cx cy r", x, y, 3);
  }

  private void shape(
      String name, String style, String tooltip, String attributes, double... values) {
    raw("<" + name + " class=\"" + style + "\"").numbers(attributes, values).close(name, tooltip);
  }

  void triangle(String style, String tooltip, double... corners) {
    raw("<polygon class=\"" + style + "\" points=\"");
    for (int index = 0; index < corners.length; index += 2) {
      raw(number(corners[index]) + "," + number(corners[index + 1]) + " ");
    }
    raw("\"").close("polygon", tooltip);
  }

  void arrow(String style, double x1, double y1, double x2, double y2, String tooltip) {
    line(style, x1, y1, x2, y2, tooltip);
    double length = Math.hypot(x2 - x1, y2 - y1);
    double x = x2 - (x2 - x1) / length * 8;
    double y = y2 - (y2 - y1) / length * 8;
    double aside = (y2 - y) / 2.5;
    double down = (x2 - x) / 2.5;
    triangle(style + " head", tooltip, x2, y2, x - aside, y + down, x + aside, y - down);
  }

  void cross(double x, double y, double halfHeight, String tooltip) {
    line("grave", x - 5, y - halfHeight, x + 5, y + halfHeight, tooltip);
    line("grave", x + 5, y - halfHeight, x - 5, y + halfHeight, tooltip);
  }

  private Canvas numbers(String attributes, double... values) {
    String[] names = attributes.split(" ", -1);
    for (int index = 0; index < names.length; index++) {
      raw(" " + names[index] + "=\"" + number(values[index]) + "\"");
    }
    return this;
  }

  private void close(String name, String tooltip) {
    raw(">");
    if (!tooltip.isEmpty()) {
      raw("<title>").text(tooltip).raw("</title>");
    }
    raw("</" + name + ">\n");
  }

  private static String number(double value) {
    double rounded = Math.round(value * 10) / 10.0;
    return rounded == Math.rint(rounded) ? Long.toString((long) rounded) : Double.toString(rounded);
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
