package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Seeds;
import picocli.CommandLine;

/// Goal: a command line with only the typed verb answers as the one with all verbs does. Method: both get the same
/// requests for help and the same mistakes.
class OneVerbTest {
  private final CommandLine whole = RumbenchCommand.commandLine();
  private final List<String> verbs = List.copyOf(whole.getSubcommands().keySet());

  @Test
  void onlyTheTypedVerbIsRegistered() {
    assertThat(RumbenchCommand.commandLineFor("results", "list").getSubcommands()).containsOnlyKeys("results");
    for (String first : List.of("help", "completion", "--help", "engine", "@arguments")) {
      assertThat(RumbenchCommand.commandLineFor(first, "run").getSubcommands()).containsOnlyKeys(verbs);
    }
    assertThat(RumbenchCommand.commandLineFor().getSubcommands()).containsOnlyKeys(verbs);
  }

  @Test
  void helpIsTheSame() {
    whole.getSubcommands().forEach((verb, command) -> {
      assertThat(answerOfBoth(verb, "--help")).contains("Usage: rumbench " + verb);
      for (String below : command.getSubcommands().keySet()) {
        assertThat(answerOfBoth(verb, below, "--help")).contains("Usage: rumbench " + verb + " " + below);
      }
    });
  }

  /// The words include other verbs, which only the whole command line knows. An unknown option keeps the verb from
  /// running; it comes twice, since the first may be taken as a value.
  @Test
  void usageErrorsAreTheSame() {
    List<String> lenient = List.of("help", "completion", "micro", "ycsb");
    List<String> strict = verbs.stream().filter(verb -> !lenient.contains(verb)).toList();
    Seeds.of(100).forEach(seed -> {
      SplittableRandom random = new SplittableRandom(seed);
      String verb = strict.get(random.nextInt(strict.size()));
      CommandLine command = Objects.requireNonNull(whole.getSubcommands().get(verb));
      List<String> own = new ArrayList<>(List.of("1", "1.5", "many"));
      own.addAll(command.getSubcommands().keySet());
      command.getCommandSpec().options().stream().filter(option -> !option.usageHelp() && !option.versionHelp())
          .forEach(option -> own.add(option.longestName()));
      List<String> arguments = new ArrayList<>(List.of(verb));
      for (int left = random.nextInt(4); left > 0; left--) {
        List<String> words = random.nextInt(3) == 0 ? verbs : own;
        arguments.add(words.get(random.nextInt(words.size())));
      }
      arguments.addAll(List.of("--no-such-option", "--no-such-option"));
      assertThat(answerOfBoth(arguments.toArray(String[]::new))).as("seed %d", seed).endsWith("exit 2");
    });
  }

  private String answerOfBoth(String... arguments) {
    String answer = answer(RumbenchCommand.commandLineFor(arguments), arguments);
    assertThat(answer).as(String.join(" ", arguments)).isEqualTo(answer(whole, arguments));
    return answer;
  }

  /// What is printed, and the exit status.
  private static String answer(CommandLine line, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int status = RumbenchCommand.execute(line.setOut(out).setErr(out), arguments);
    return text + "exit " + status;
  }
}
