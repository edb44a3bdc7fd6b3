/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The documentation pages")
class PagesTest {

  private static final Pattern LINK = Pattern.compile("]\\(([^):#]*)#?([^):]*)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  /** Built from the staged artifacts alone, as a release is tried. */
  private static final Path CONSUMER = Path.of("..", "system-tests", "consumer", "pom.xml");

  private static final Path INDEX = Project.MANUAL.resolve("README.md");
  private static final Path SPRING_TEMPLATE = Path.of("examples", "spring-boot", "pom.xml");

  private static final Pattern REVISION = Pattern.compile("<revision>(.*)</revision>");
  private static final Pattern RELEASE = Pattern.compile("(?m)^## ([\\d.]+) - \\d");

  /** The library's version in a POM, in Gradle's coordinates, or in the README. */
  private static final Pattern OWN_VERSION =
      Pattern.compile(
          "(?:>election-[\\w-]+</artifactId>\\s*<version>|:election-[\\w-]+:|the version"
              + " `)(\\d[\\w.-]*)");

  /** The passages and lines that {@code .ci/version release} deletes. */
  private static final Pattern UNTIL_RELEASE =
      Pattern.compile(
          "(?m)^(?:<!-- until the first release -->(?s:.*?)<!-- end -->\\R\\R|.*// until the first"
              + " release$)");

  private static final Pattern UNRELEASED =
      Pattern.compile("(released|Central) yet|mvn (\\S+ )?install|mavenLocal|<!-- until");

  private static final Pattern ELEMENT =
      Pattern.compile("<(dependency|argLine)>.*?</\\1>", Pattern.DOTALL);

  /** As in "design, section 3 rules 4 and 5" or "design, sections 3 and 4". */
  private static final Pattern CITATION =
      Pattern.compile("\\b[Dd]esign,? ((?:(?:sections?|rules?|and|\\d+),? ?)*\\d+)");

  @Test
  @DisplayName(
      "All links in the documentation lead to existing files and sections, and the index links to"
          + " every page of the manual")
  void links() throws IOException {
    Set<Path> linked = new TreeSet<>(Set.of(INDEX));
    for (Path page : Project.pages()) {
      for (MatchResult link : results(LINK, Files.readString(page))) {
        Path target =
            link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
        assertTrue(Files.exists(target), () -> page + " links to " + target);
        assertTrue(
            link.group(2).isEmpty() || sections(target).contains(link.group(2)),
            () -> page + " links to " + link.group());
        if (page.equals(INDEX)) {
          linked.add(target);
        }
      }
    }
    for (Path page : Project.pages()) {
      assertTrue(!page.startsWith(Project.MANUAL) || linked.contains(page), page::toString);
    }
  }

  private static Set<String> sections(Path page) throws IOException {
    return results(HEADING, Files.readString(page)).stream()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", ""))
        .map(heading -> heading.replace(' ', '-'))
        .collect(Collectors.toSet());
  }

  @Test
  @DisplayName(
      "The POM fragments in the documentation match the POM of an application that is built and"
          + " run")
  void poms() throws IOException {
    String built = plain(Files.readString(CONSUMER) + Files.readString(SPRING_TEMPLATE));
    int told = 0;
    for (MarkdownBlock block : MarkdownBlock.all("xml")) {
      for (MatchResult element : results(ELEMENT, block.text())) {
        told++;
        assertTrue(built.contains(plain(element.group())), element::group);
      }
    }
    assertTrue(told > 0, "no page has an element of a pom.xml");
  }

  @Test
  @DisplayName(
      "The pages and examples name the latest release, or before the first release this build")
  void versions() throws IOException {
    List<Path> files = new ArrayList<>(Project.pages());
    Project.files("pom.xml").stream()
        .filter(pom -> pom.startsWith(Project.MANUAL))
        .forEach(files::add);
    int named = 0;
    for (Path file : files) {
      for (MatchResult version : results(OWN_VERSION, Files.readString(file))) {
        named++;
        assertEquals(documentedVersion(), version.group(1), file::toString);
      }
    }
    assertTrue(named > 10, "versions: " + named);
  }

  @Test
  @DisplayName(
      "Only the passages that the first release deletes say that the library is unreleased")
  void unreleased() throws IOException {
    for (Path page : Project.pages()) {
      String text = Files.readString(page);
      String kept = latestRelease().isPresent() ? text : UNTIL_RELEASE.matcher(text).replaceAll("");
      assertEquals(
          List.of(),
          UNRELEASED.matcher(kept).results().map(MatchResult::group).toList(),
          page::toString);
    }
  }

  private static Optional<String> latestRelease() throws IOException {
    String changelog = Files.readString(Project.ROOT.resolve("CHANGELOG.md"));
    return RELEASE.matcher(changelog).results().map(heading -> heading.group(1)).findFirst();
  }

  private static String documentedVersion() throws IOException {
    String root = Files.readString(Project.ROOT.resolve("pom.xml"));
    return latestRelease().orElse(results(REVISION, root).getFirst().group(1));
  }

  /** Removes what may differ: the library's version, and the name of the module. */
  private static String plain(String text) throws IOException {
    return text.replace(documentedVersion(), "${revision}")
        .replaceAll("<version>\\$\\{.*?}</version>|\\s+", "")
        .replace("your.module", "com.example.app");
  }

  @Test
  @DisplayName(
      "The example code in the documentation matches the source files that the build tests")
  void examples() throws IOException {
    int shown = 0;
    List<MarkdownBlock> blocks = new ArrayList<>(MarkdownBlock.all("java"));
    blocks.addAll(MarkdownBlock.all("sql"));
    List<Path> sources = new ArrayList<>(Project.files(".java"));
    sources.addAll(Project.files(".sql"));
    for (MarkdownBlock block : blocks) {
      if (block.note().endsWith(".java") || block.note().endsWith(".sql")) {
        shown++;
        List<Path> files = sources.stream().filter(file -> file.endsWith(block.note())).toList();
        assertEquals(1, files.size(), block::note);
        assertTrue(
            Files.readString(files.getFirst())
                .replaceAll("(?m)^ +", "")
                .contains(block.text().replaceAll("(?m)^ +", "")),
            () -> "%s has changed; copy it to the page:\n%s".formatted(files, block.text()));
      }
    }
    assertTrue(shown >= 6, "blocks of examples: " + shown);
  }

  @Test
  @DisplayName(
      "All references to sections and rules of design.md point to sections and rules that exist")
  void design() throws IOException {
    Set<String> places = new TreeSet<>();
    String section = "";
    for (String line : Files.readAllLines(Path.of("internals/design.md"))) {
      if (line.matches("(## )?\\d+\\. .*")) {
        String number = line.replaceAll("\\D*(\\d+)\\..*", "$1");
        section = line.startsWith("#") ? number : section;
        places.add(line.startsWith("#") ? number : section + " rule " + number);
      }
    }
    List<String> wrong = new ArrayList<>();
    int citations = 0;
    for (String ending : List.of(".java", ".txt", ".md", ".properties")) {
      for (Path file : Project.files(ending)) {
        String content = Files.readString(file);
        if (!content.contains("design") && !content.contains("Design")) {
          // Most files cite nothing, and the regular expressions below are slow.
          continue;
        }
        // Comments and literals go on over the ends of lines.
        String text = content.replaceAll("\"\\s*\\+\\s*\"|\\n\\s*(\\*|//|#)?(?=\\s)", "");
        for (MatchResult citation : results(CITATION, text)) {
          citations++;
          cited(citation.group(1)).stream()
              .filter(place -> !places.contains(place))
              .forEach(place -> wrong.add("%s cites section %s".formatted(file, place)));
        }
      }
    }
    assertTrue(citations > 150, "citations: " + citations);
    assertEquals(List.of(), wrong);
  }

  /** Numbers are of sections up to the word "rule", and then of rules up to the next section. */
  private static List<String> cited(String citation) {
    List<String> places = new ArrayList<>();
    String section = "";
    Matcher number = Pattern.compile("(rules? )?(\\d+)(?=( rule)?)|sections?").matcher(citation);
    boolean rules = false;
    while (number.find()) {
      rules =
          number.group(2) != null && number.group(3) == null && (rules || number.group(1) != null);
      if (rules) {
        places.add(section + " rule " + number.group(2));
      } else if (number.group(2) != null) {
        section = number.group(2);
        places.add(section);
      }
    }
    return places;
  }

  private static List<MatchResult> results(Pattern pattern, String text) {
    return pattern.matcher(text).results().toList();
  }
}
