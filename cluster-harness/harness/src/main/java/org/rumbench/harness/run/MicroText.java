package org.rumbench.harness.run;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.rumbench.analysis.micro.MicroAnswer;
import org.rumbench.result.micro.MicroRun;

/// A result of the microbenchmarks for the terminal.
public final class MicroText {
  private MicroText() {}

  /// The parameters, the table of scores, the findings and the warnings.
  public static String render(MicroRun run) {
    MicroAnswer answer = new MicroAnswer(run);
    // An empty last column aligns every number to the right.
    List<List<String>> rows = Stream.concat(Stream.of(answer.header()), answer.rows().stream())
        .map(row -> Stream.concat(row.stream(), Stream.of("")).toList()).toList();
    StringBuilder text = new StringBuilder(RunText.wrap(answer.parameters()));
    text.append('\n').append(TextTable.render(rows, 2)).append('\n');
    answer.findings().forEach(finding -> text.append(RunText.wrap(finding)));
    Objects.requireNonNull(run.notApplicable()).forEach(each -> text.append(RunText.wrap("Not applicable: " + each)));
    answer.warnings().forEach(warning -> text.append(RunText.wrap("warning: " + warning)));
    return text.toString();
  }
}
