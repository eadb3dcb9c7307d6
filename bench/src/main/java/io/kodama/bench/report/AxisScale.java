package io.kodama.bench.report;

import io.kodama.bench.report.Chart.Point;
import java.util.ArrayList;
import java.util.List;

/** The range and ticks of the y axis, either linear from zero or logarithmic. */
record AxisScale(boolean log, double min, double max) {

  /** Up to this many decades, intermediate ticks are added. */
  private static final double MAX_DECADES_WITH_MINOR_TICKS = 2.01;

  static AxisScale of(List<Point> points, boolean log) {
    double highest = points.stream().mapToDouble(Point::y).max().orElse(1);
    if (!log) {
      return new AxisScale(false, 0, Math.max(1e-9, highest * 1.08));
    }
    double lowest =
        points.stream().mapToDouble(Point::y).filter(y -> y > 0).min().orElse(highest / 10);
    double min = Math.pow(10, Math.floor(Math.log10(Math.max(1e-9, lowest))));
    return new AxisScale(
        true, min, Math.pow(10, Math.ceil(Math.log10(Math.max(min * 10, highest)))));
  }

  /** Returns the relative height of a value, from 0 to 1. */
  double normalize(double y) {
    return log ? Math.log(Math.max(min, y) / min) / Math.log(max / min) : (y - min) / (max - min);
  }

  List<Double> ticks() {
    if (!log) {
      return linearTicks(max, 5);
    }
    List<Double> ticks = new ArrayList<>();
    List<Integer> factors =
        Math.log10(max / min) < MAX_DECADES_WITH_MINOR_TICKS ? List.of(1, 2, 5) : List.of(1);
    for (double decade = min; decade <= max * 1.001; decade *= 10) {
      for (int factor : factors) {
        if (factor * decade <= max * 1.001) {
          ticks.add(factor * decade);
        }
      }
    }
    return ticks;
  }

  /** Returns ticks from 0 in steps of 1, 2 or 5 times a power of ten. */
  static List<Double> linearTicks(double max, int approximateCount) {
    double raw = max / approximateCount;
    double power = Math.pow(10, Math.floor(Math.log10(raw)));
    double step = power;
    for (double factor : new double[] {1, 2, 5, 10}) {
      if (factor * power >= raw * 0.9999) {
        step = factor * power;
        break;
      }
    }
    List<Double> ticks = new ArrayList<>();
    for (int i = 0; i * step <= max * 1.0001; i++) {
      ticks.add(i * step);
    }
    return ticks;
  }
}
