package org.rumbench.study.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The clause on jitter contrasts with the clause before it only if one of the two has no gain.
class ReplicaOverlapViewTest {
  @ParameterizedTest
  @CsvSource(textBlock = """
      leveled,   leveled,   with or without jitter.
      no design, no design, with or without jitter.
      leveled,   no design, but not with jitter.
      no design, bitcask,   but with jitter it lowers that of bitcask.
      leveled,   bitcask,   and with jitter it lowers that of bitcask.
      """)
  void theConjunctionFollowsWhoGains(String plainGainers, String jitteredGainers, String clause) {
    assertThat(ReplicaOverlapView.withJitter(plainGainers, jitteredGainers)).isEqualTo(clause);
  }
}
