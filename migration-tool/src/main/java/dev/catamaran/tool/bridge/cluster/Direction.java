package dev.catamaran.tool.bridge.cluster;

import dev.catamaran.tool.bridge.plan.CopyPlanner;

/** Old to new, or new to old. */
public record Direction(BridgedCluster source, BridgedCluster target, CopyPlanner planner) {}
