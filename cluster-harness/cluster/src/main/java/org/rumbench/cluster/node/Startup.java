package org.rumbench.cluster.node;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.NodeLife;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.replica.PassThrottle;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.replica.RecordPass;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;

/// Takes a node from its directory to serving: identity, stored view, engine, and admission by the cluster.
///
/// A directory with a format 1 identity has records but no view. Its first epoch is computed from the settings, so a
/// sample of its records must agree with them before the node meets its peers.
final class Startup {
  private static final int SAMPLE_RECORDS = 256;

  private final Node node;
  private final ClusterConfig config;
  private final Environment environment;
  private final Storage directory;
  private final Membership membership;
  private long incarnation;

  Startup(Node node, ClusterConfig config, Environment environment, Storage directory, Membership membership) {
    this.node = node;
    this.config = config;
    this.environment = environment;
    this.directory = directory;
    this.membership = membership;
  }

  long incarnation() {
    return incarnation;
  }

  void begin() {
    IdentityJob identity = new IdentityJob(directory, node.id(), config.name());
    after(submit(identity), () -> {
      incarnation = identity.incarnation();
      long life = NodeLife.of(incarnation, environment.clock().wallMillis());
      after(membership.open(life, identity.isFormatOne()), () -> openEngine(life, identity));
    });
  }

  private void openEngine(long life, IdentityJob identity) {
    node.coordinator.hints().open(incarnation);
    Completion opened = new Completion();
    node.replica().open(life, failure -> settle(opened, failure));
    if (!identity.isFormatOne()) {
      node.connect(life);
      after(opened, () -> after(membership.admitted, node::serve));
      return;
    }
    after(opened, () -> after(checkSample(), () -> {
      node.connect(life);
      after(membership.admitted, () -> after(submit(identity.upgrade()), node::serve));
    }));
  }

  private Completion checkSample() {
    Sample sample = new Sample(node.topology().layout());
    RecordPass pass = node.replica().pass(
        IoPurpose.NODE_METADATA, new PassThrottle(environment.clock(), directory.ledger(), Long.MAX_VALUE));
    Completion checked = new Completion();
    // A record that cannot be read says nothing about the settings, and other replicas have it.
    pass.run(sample, _ -> {
      pass.close();
      settle(checked, sample.conflict().isEmpty() ? null : new IllegalArgumentException(sample.conflict()));
    });
    return checked;
  }

  private final class Sample implements RecordPass.Visitor {
    private final Layout layout;
    private int records;
    private String misplaced = "";
    private final Set<VersionMode> modes = EnumSet.noneOf(VersionMode.class);

    Sample(Layout layout) {
      this.layout = layout;
    }

    /// Earlier releases could write several modes into one directory; any of them is accepted.
    String conflict() {
      return modes.isEmpty() || modes.contains(config.versionMode())
          ? misplaced
          : Layout.conflict("version.mode", config.versionMode().text(), modes.iterator().next().text());
    }

    @Override
    public boolean isFull() {
      return records >= SAMPLE_RECORDS || !misplaced.isEmpty();
    }

    @Override
    public void visit(RecordCursor record) {
      records++;
      ByteRegion value = record.value();
      byte header = value.length() == 0
          ? StoredValue.header(VersionMode.LAST_WRITE_WINS)
          : value.buffer().getByte(value.offset());
      for (VersionMode mode : VersionMode.values()) {
        if (StoredValue.isStored(header, mode)) {
          modes.add(mode);
        }
      }
      if (layout.epoch() == 1 && layout.ring().rankOf(layout.ring().partitionOf(record.token()), node.id()) < 0) {
        misplaced = "node " + node.id() + " holds keys that it would not own; start it with the cluster.nodes, "
            + "cluster.replicas and cluster.virtualNodes that its data were written with";
      }
    }
  }

  private Completion submit(Job job) {
    return environment.scheduler().submit(job, Priority.OPEN).completion();
  }

  static void settle(Completion completion, @Nullable RuntimeException failure) {
    if (failure == null) {
      completion.complete();
    } else {
      completion.fail(failure);
    }
  }

  private void after(Completion step, Runnable next) {
    step.onDone(failure -> environment.scheduler().execute(() -> {
      if (node.state() != NodeState.STARTING) {
        return;
      }
      if (failure != null) {
        node.fail(failure);
        return;
      }
      try {
        next.run();
      } catch (StorageException | IllegalArgumentException e) {
        node.fail(e);
      }
    }));
  }
}
