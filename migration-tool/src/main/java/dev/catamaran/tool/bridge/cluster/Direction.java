package dev.catamaran.tool.bridge.cluster;

import dev.catamaran.tool.bridge.plan.Planner;

/** Old to new, or new to old. */
public record Direction(Cluster source, Cluster target, Planner planner) {}
