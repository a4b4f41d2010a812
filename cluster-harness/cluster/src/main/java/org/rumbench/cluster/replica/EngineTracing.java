package org.rumbench.cluster.replica;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineEvent;

/// Connects an engine to request tracing through its context, so that engines need no tracing code.
public final class EngineTracing {
  private EngineTracing() {}

  /// A context whose I/O, stalls and background jobs are reported to `node`; `context` itself if that is null.
  public static EngineContext instrument(EngineContext context, @Nullable TraceEndpoint node) {
    if (node == null) {
      return context;
    }
    return new EngineContext(
        node.timed(context.environment()), node.timed(context.storage()), context.options(), event -> {
          node.onBackgroundJobs(changeInJobs(event), event.atNanos());
          context.listener().onEvent(event);
        }, context.corruptBlocks());
  }

  private static int changeInJobs(EngineEvent event) {
    return switch (event) {
      case EngineEvent.FlushBegan _, EngineEvent.CompactionBegan _, EngineEvent.MergeBegan _,
          EngineEvent.CollectionBegan _ -> 1;
      case EngineEvent.FlushEnded _, EngineEvent.CompactionEnded _, EngineEvent.MergeEnded _,
          EngineEvent.CollectionEnded _ -> -1;
      case EngineEvent.StallBegan _, EngineEvent.StallEnded _, EngineEvent.ComponentChanged _,
          EngineEvent.Failed _ -> 0;
    };
  }
}
