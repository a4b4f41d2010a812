package org.rumbench.report;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Text for pdfLaTeX without any package.
final class LatexText {
  private static final Map<Character, String> SIGNS = signs();

  private LatexText() {}

  private static Map<Character, String> signs() {
    Map<Character, String> signs = new HashMap<>(Map.of('\\', "\\textbackslash{}", '~', "\\textasciitilde{}",
        '^', "\\textasciicircum{}", '<', "\\textless{}", '>', "\\textgreater{}", '|', "\\textbar{}", '[', "{[}",
        '*', "{*}", '"', "{\\ttfamily\\char34}"));
    "&%$#_{}".chars().forEach(sign -> signs.put((char) sign, "\\" + (char) sign));
    addMath(signs, "αβγδεζηθικλμµνξπρςστυφχψωϑϕϵ", """
        alpha beta gamma delta varepsilon zeta eta theta iota kappa lambda mu mu nu xi pi rho varsigma sigma tau
        upsilon varphi chi psi omega vartheta phi epsilon""");
    addMath(signs, "ΓΔΘΛΞΠΣΥΦΨΩ", "Gamma Delta Theta Lambda Xi Pi Sigma Upsilon Phi Psi Omega");
    addMath(signs, "×÷±∓·⋅≤≥≠≈≡∼∝≪≫∞√∑∏∂∆∈∉∩∪←→↔⇒", """
        times div pm mp cdot cdot leq geq neq approx equiv sim propto ll gg infty surd Sigma Pi partial Delta in notin
        cap cup leftarrow rightarrow leftrightarrow Rightarrow""");
    // TeX has no commands for the Greek letters that look like Latin ones.
    String greek = "ΑΒΕΖΗΙΚΜΝΟΡΤΧο";
    IntStream.range(0, greek.length()).forEach(i -> signs.put(greek.charAt(i), "ABEZHIKMNOPTXo".substring(i, i + 1)));
    signs.putAll(Map.of('−', "$-$", '²', "$^2$", '³', "$^3$", '°', "$^\\circ$", '′', "$'$"));
    return Map.copyOf(signs);
  }

  /// `commands` has one word for each of the `letters`.
  private static void addMath(Map<Character, String> signs, String letters, String commands) {
    String[] names = commands.split("\\s+", -1);
    IntStream.range(0, letters.length()).forEach(i -> signs.put(letters.charAt(i), "$\\" + names[i] + "$"));
  }

  /// The text in one line, with each special sign as a command.
  static String escape(String text) {
    return text.replaceAll("\\s+", " ").chars().mapToObj(sign -> (char) sign)
        .map(sign -> SIGNS.getOrDefault(sign, sign.toString())).collect(Collectors.joining());
  }
}
