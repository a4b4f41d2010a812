package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.jline.terminal.spi.TerminalProvider;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.simulation.story.Prompt;
import org.rumbench.simulation.story.StoryCluster;
import picocli.CommandLine;

/// Goal: the keys of an xterm edit the lines of the prompt, and change nothing else that is typed.
class LineEditorTest {
  private static final String UP = "\u001bOA";
  private static final String LEFT = "\u001bOD";
  private static final String BACKSPACE = "\u007f";
  private static final String CTRL_C = "\u0003";
  private static final String CTRL_D = "\u0004";

  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

  /// Despite its name, this class has the capabilities of the given type. Unlike the others, it needs no device.
  private Terminal xterm(String keys) throws IOException {
    Terminal terminal =
        new DumbTerminal("test", "xterm", new ByteArrayInputStream(keys.getBytes(UTF_8)), screen, UTF_8);
    terminal.setSize(Size.of(80, 24));
    Attributes attributes = terminal.getAttributes();
    attributes.setControlChar(Attributes.ControlChar.VINTR, CTRL_C.charAt(0));
    attributes.setControlChar(Attributes.ControlChar.VEOF, CTRL_D.charAt(0));
    attributes.setLocalFlag(Attributes.LocalFlag.ECHO, true);
    attributes.setLocalFlag(Attributes.LocalFlag.ICANON, true);
    terminal.setAttributes(attributes);
    return terminal;
  }

  /// The lines that these keys give. Each must leave the terminal's mode as it was.
  private List<String> lines(String keys) throws IOException {
    try (Terminal terminal = xterm(keys)) {
      String mode = terminal.getAttributes().toString();
      LineEditor editor = new LineEditor(terminal, List.of("members", "repair", "replace"));
      List<String> lines = new ArrayList<>();
      for (String line = editor.read("> "); line != null; line = editor.read("> ")) {
        lines.add(line);
        assertThat(terminal.getAttributes()).hasToString(mode);
      }
      assertThat(terminal.getAttributes()).hasToString(mode);
      return lines;
    }
  }

  @Test
  void arrowsRecallAndEditLines() throws IOException {
    assertThat(lines("put a 1\rget a\r" + UP + UP + LEFT + LEFT + BACKSPACE + "b\r"))
        .containsExactly("put a 1", "get a", "put b 1");
  }

  @Test
  void tabCompletesCommandsButNoArguments() throws IOException {
    assertThat(lines("mem\t\rMEM\t\rget mem\t\rre\t\r")).containsExactly("members ", "members ", "get mem", "rep");
    assertThat(screen.toString(UTF_8)).contains("air", "lace");
  }

  @Test
  void textArrivesAsItIsTyped() throws IOException {
    List<String> typed = List.of("put a \"x  \\y\"", "put !! !p", "^a^b", "put é 日本", "get \"open", "get a\\");
    assertThat(lines(String.join("\r", typed) + "\r")).isEqualTo(typed);
    assertThat(lines(typed.getFirst() + "\r" + UP + "\r")).containsExactly(typed.getFirst(), typed.getFirst());
  }

  @Test
  void ctrlCDiscardsTheLineAndSaysHowToExitIfThereIsNone() throws IOException {
    assertThat(lines("kill 1" + CTRL_C + "get a\r")).containsExactly("", "get a");
    assertThat(screen.toString(UTF_8)).doesNotContain("Ctrl-D");
    assertThat(lines(CTRL_C + "get a\r")).containsExactly("", "get a");
    assertThat(screen.toString(UTF_8)).contains("type quit or press Ctrl-D to exit");
  }

  @Test
  void ctrlDEndsTheInputOnlyOnAnEmptyLine() throws IOException {
    assertThat(lines("get ab" + LEFT + CTRL_D + "\r" + CTRL_D + "never\r")).containsExactly("get a");
  }

  @Test
  void theEndOfTheInputEndsTheLineOnADumbTerminal() throws IOException {
    try (Terminal terminal = new DumbTerminal("test", "dumb", InputStream.nullInputStream(), screen, UTF_8)) {
      assertThat(new LineEditor(terminal, List.of()).read("> ")).isNull();
    }
    assertThat(screen.toString(UTF_8)).isEqualToNormalizingNewlines("> \n");
  }

  /// Without it, JLine would silently fall back to lines that cannot be edited.
  @Test
  void theProviderOfTheSystemTerminalLoads() throws IOException {
    assertThat(TerminalProvider.load(LineEditor.PROVIDER).name()).isEqualTo("ffm");
  }

  @Test
  void aSessionGoesOnAfterAMistakeUntilQuit() throws IOException {
    StringWriter text = new StringWriter();
    CommandLine told = new CommandLine(new RumbenchCommand()).setOut(new PrintWriter(text));
    StoryCluster cluster = new StoryCluster(1, 3, ClusterConfig.defaults(), Engines.named("bitcask"));
    Prompt prompt = new Prompt(cluster, ClusterCommand::likely);
    try (Terminal terminal = xterm("nope\rki\t2\rquit\rstart 2\r")) {
      new PromptSession(prompt, told).converse(new LineEditor(terminal, prompt.commands()));
    }
    assertThat(text.toString().lines()).containsExactly("type help for a list of commands",
        "unknown command nope; help lists the commands", "node 2 is killed; its disk is kept");
    assertThat(screen.toString(UTF_8)).containsSubsequence("0.0 s> ", "0.0 s> ", "1.0 s> ");
  }
}
