/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import java.util.List;

/**
 * Draws one section of the timeline, with a row for each member and arrows for votes and lease
 * grants.
 */
final class SceneDrawing {

  static final int WIDE = 1_200;
  static final int NARROW = 358;
  static final int SIZE = 12;
  static final int SMALL = 10;
  private static final double SCALE_HEIGHT = 16;
  private static final double LANE_HEIGHT = 44;
  private static final double BAND = 16;
  private static final double LEASE = 8;
  private static final double TOP = 2 * SCALE_HEIGHT;
  private static final long[] STEPS = {1, 2, 5};

  /** How far a label may be shifted horizontally from its preferred position. */
  private static final double SHIFT = 60;

  private final History history;
  private final History.Scene scene;
  private final Canvas canvas;
  private final List<String> members;
  private final double gutter;
  private final double right;
  private final double bottom;

  SceneDrawing(History history, History.Scene scene, int width, Canvas canvas) {
    this.history = history;
    this.scene = scene;
    this.canvas = canvas;
    members = history.lanes().stream().map(History.Lane::member).toList();
    int longest = members.stream().mapToInt(String::length).max().orElse(1);
    gutter = Canvas.widthOf("m".repeat(Math.min(width == NARROW ? 6 : 20, longest)), SIZE) + 12;
    right = width - 8;
    bottom = TOP + members.size() * LANE_HEIGHT;
  }

  static double height(History history) {
    return TOP + history.lanes().size() * LANE_HEIGHT + SCALE_HEIGHT + 8;
  }

  void draw() {
    drawScale();
    drawGaps();
    drawTerms();
    history.lanes().forEach(lane -> drawLane(lane, band(lane.member())));
    for (History.Tenure tenure : History.within(history.tenures(), scene)) {
      drawLease(tenure, band(tenure.leader()) + BAND + 3);
    }
    for (History.Arrow arrow : History.within(history.arrows(), scene)) {
      double giver = band(arrow.giver());
      double receiver = band(arrow.receiver());
      boolean up = receiver < giver;
      double from = up ? giver : giver + BAND;
      double to = up ? receiver + BAND : receiver;
      String style = arrow.vote() ? "vote" : "promise";
      canvas.arrow(style, x(arrow.requested()), from, x(arrow.to()), to, arrow.text());
    }
  }

  private double band(String member) {
    return TOP + members.indexOf(member) * LANE_HEIGHT + 12;
  }

  /**
   * Converts a time to an x coordinate. Times outside the scene are clamped to the scene's edges.
   */
  private double x(long at) {
    double part = (double) (at - scene.from()) / (scene.to() - scene.from());
    return gutter + Math.clamp(part, 0.0, 1.0) * (right - gutter);
  }

  private void drawScale() {
    Labels labels = new Labels(bottom + 14, gutter - 8);
    long step = step();
    for (long at = scene.first(); at <= scene.to(); at += step) {
      double x = x(at);
      canvas.line("scale", x, TOP, x, bottom + 3, "");
      labels.put(x, 8, History.span(at - scene.first()));
    }
  }

  private long step() {
    double room = Canvas.widthOf("123.5 ms", SMALL) + 16;
    double wanted = room / (right - gutter) * (scene.to() - scene.from());
    for (long power = 1; ; power *= 10) {
      for (long step : STEPS) {
        if (step * power >= wanted) {
          return step * power;
        }
      }
    }
  }

  private void drawGaps() {
    Labels labels = new Labels(TOP - 5, gutter);
    for (History.Gap gap : History.within(history.gaps(), scene)) {
      double left = x(gap.from());
      double width = x(gap.to()) - left;
      String length = History.span(gap.to() - gap.from());
      canvas.area("gap", left, TOP, width, bottom - TOP, "without a leader for " + length);
      labels.put(left + width / 2, SHIFT, "no leader for " + length, "no leader", length);
    }
  }

  private void drawTerms() {
    Labels labels = new Labels(SCALE_HEIGHT - 5, gutter);
    for (History.Term term : History.within(history.terms(), scene)) {
      double left = x(term.from());
      if (term.from() > scene.from()) {
        canvas.line("term", left, 0, left, SCALE_HEIGHT, "");
        canvas.line("term", left, TOP, left, bottom, "");
      }
      String number = Long.toString(term.number());
      labels.put((left + x(term.to())) / 2, SHIFT, "term " + number, number);
    }
  }

  private void drawLane(History.Lane lane, double band) {
    canvas.word(0, band + 12, SIZE, Canvas.fit(lane.member(), gutter - 10, SIZE));
    canvas.line("lane", gutter, band + BAND, right, band + BAND, "");
    for (History.Stretch stretch : History.within(lane.stretches(), scene)) {
      double left = x(stretch.from());
      double width = x(stretch.to()) - left;
      String text = stretch.look().text;
      String length = History.span(stretch.to() - stretch.from());
      String tooltip = lane.member() + "  " + text + " for " + length;
      canvas.area(stretch.look().style, left, band, width, BAND, tooltip);
      if (Canvas.fit(text, width - 6, SMALL).equals(text)) {
        canvas.word(left + 3, band + 12, SMALL, text);
      }
    }
    for (History.Mark mark : History.within(lane.marks(), scene)) {
      double x = x(mark.to());
      if (mark.processEnded()) {
        canvas.cross(x, band + 8, 9, mark.text());
      } else {
        canvas.line("pin", x, band - 4, x, band, "");
        canvas.dot("pin", x, band - 5, mark.text());
      }
    }
  }

  /**
   * Draws a lease. A bar covers the period in which heartbeats renew the lease, and a triangle
   * covers the time from the last renewal until expiry.
   */
  private void drawLease(History.Tenure tenure, double top) {
    if (tenure.lease().isEmpty()) {
      return;
    }
    double start = x(tenure.from());
    double end = x(tenure.to());
    String of = "the lease of %s in term %d".formatted(tenure.leader(), tenure.term());
    String renewal = ": each heartbeat that a quorum acknowledges renews it for ";
    String length = History.span(tenure.lease().getAsLong());
    canvas.area("lease", start, top, end - start, LEASE, of + renewal + length);
    if (tenure.leaseOver() > tenure.to()) {
      String left = History.span(tenure.leaseOver() - tenure.to());
      String tooltip = "remaining time of %s: at most %s".formatted(of, left);
      double bottom = top + LEASE;
      canvas.triangle("lease rest", tooltip, end, top, x(tenure.leaseOver()), bottom, end, bottom);
    }
  }

  private final class Labels {
    private final double baseline;
    private double free;

    Labels(double baseline, double left) {
      this.baseline = baseline;
      free = left;
    }

    /**
     * Draws the first label in {@code texts} that fits. The label is centered at {@code middle},
     * but may be moved sideways by up to {@code shift} to make it fit.
     */
    void put(double middle, double shift, String... texts) {
      for (String text : texts) {
        double width = Canvas.widthOf(text, SMALL);
        double wanted = middle - width / 2;
        double left = Math.min(Math.max(wanted, free), right + 8 - width);
        if (left >= free && Math.abs(left - wanted) <= shift) {
          canvas.word(left, baseline, SMALL, text);
          free = left + width + 6;
          return;
        }
      }
    }
  }
}
