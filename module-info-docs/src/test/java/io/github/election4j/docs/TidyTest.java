/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import io.github.election4j.ElectionBuilder;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** House rules that a compiler does not know, over all sources: tests and tools too. */
@DisplayName("The coding conventions for source files")
class TidyTest {

  private static final String HEADER =
      """
      /*
       * Copyright 2026 The Election4j Authors
       * SPDX-License-Identifier: Apache-2.0
       */
      """;

  /** Main code must not time anything by the wall clock, which can jump. */
  private static final String WALL_CLOCK = "System.currentTimeMillis";

  private static final Path SYSTEM_TESTS = Project.ROOT.resolve("system-tests");

  /** The examples and the command are programs, which may sleep between their polls. */
  private static final List<Path> PROGRAMS =
      Stream.of("module-info-docs/examples", "election-cli").map(Project.ROOT::resolve).toList();

  /** The modules whose messages reach a user who has set properties, options or Java methods. */
  private static final List<Path> RUNS_MEMBERS =
      Stream.of("election-core", "election-kubernetes", "transport-socket")
          .map(Project.ROOT::resolve)
          .toList();

  private static final Pattern SETTING_IN_CAMEL_CASE =
      Pattern.compile(
          Stream.of(ElectionBuilder.class.getDeclaredMethods())
              .map(Method::getName)
              .filter(name -> name.matches(".*[A-Z].*") && !name.contains("$"))
              .collect(Collectors.joining("|", "(?<![\\w{.])(", ")(?![\\w(])")));

  private final List<String> wrong = new ArrayList<>();
  private final Set<String> exported =
      Project.modules().stream()
          .flatMap(module -> module.descriptor().exports().stream())
          .filter(exports -> !exports.isQualified())
          .map(exports -> exports.source().replace('.', '/'))
          .collect(Collectors.toSet());

  @Test
  @DisplayName("All Java sources follow the coding conventions in CONTRIBUTING.md")
  void houseRules() throws IOException {
    List<Path> files = Project.files(".java");
    assertTrue(files.size() > 300, "sources: " + files.size());
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(files));
      DocTrees trees = DocTrees.instance(task);
      for (CompilationUnitTree unit : task.parse()) {
        new Rules(unit, trees).check();
      }
    }
    assertEquals(List.of(), wrong, () -> String.join("\n", wrong));
  }

  /** The rules, for one file. */
  private final class Rules extends TreePathScanner<Void, Void> {

    private final CompilationUnitTree unit;
    private final DocTrees trees;
    private final Path path;

    /** Whether the file belongs to an application that a system test starts. */
    private final boolean application;

    private final boolean main;
    private final boolean open;

    private Rules(CompilationUnitTree unit, DocTrees trees) {
      this.unit = unit;
      this.trees = trees;
      this.path = Path.of(unit.getSourceFile().toUri());
      String name = path.toString().replace('\\', '/');
      this.application = path.startsWith(SYSTEM_TESTS) && !name.contains("/src/test/");
      this.main = !application && name.contains("/src/main/");
      this.open = main && exported.stream().anyMatch(path.getParent()::endsWith);
    }

    private void check() throws IOException {
      String text = Files.readString(path);
      refuse(!text.startsWith(HEADER), unit, "does not begin with the licence");
      refuse(
          open && !Files.exists(path.resolveSibling("package-info.java")),
          unit,
          "is in an exported package without package-info.java");
      scan(unit, null);
    }

    private void refuse(boolean refused, Tree where, String rule) {
      if (refused) {
        long start = trees.getSourcePositions().getStartPosition(unit, where);
        wrong.add("%s:%d %s".formatted(path, start < 0 ? 1 : line(start), rule));
      }
    }

    private long line(long position) {
      return unit.getLineMap().getLineNumber(position);
    }

    @Override
    public Void visitMethod(MethodTree method, Void nothing) {
      long start = trees.getSourcePositions().getStartPosition(unit, method);
      long end = trees.getSourcePositions().getEndPosition(unit, method);
      refuse(line(end) - line(start) >= 60, method, "has more than 60 lines");
      // Each part of a record is named where it is read.
      boolean ofRecord =
          method.getReturnType() == null
              && getCurrentPath().getParentPath().getLeaf().getKind() == Tree.Kind.RECORD;
      int most = open && isPublic(getCurrentPath()) ? 5 : 8;
      refuse(
          !ofRecord && method.getParameters().size() > most,
          method,
          "has more than " + most + " parameters");
      refuse(
          main && method.getModifiers().getFlags().contains(Modifier.SYNCHRONIZED),
          method,
          "is synchronized");
      return super.visitMethod(method, null);
    }

    @Override
    public Void visitClass(ClassTree type, Void nothing) {
      String comment = trees.getDocComment(getCurrentPath());
      refuse(
          open && isPublic(getCurrentPath()) && (comment == null || !comment.contains("@since ")),
          type,
          "has no @since");
      return super.visitClass(type, null);
    }

    /**
     * The core promises to lock only with {@code java.util.concurrent}, and one style is enough.
     */
    @Override
    public Void visitSynchronized(SynchronizedTree block, Void nothing) {
      refuse(main, block, "is synchronized; use ReentrantLock");
      return super.visitSynchronized(block, null);
    }

    /** A builder's method is written with parentheses, and a fault's setting in braces. */
    @Override
    public Void visitLiteral(LiteralTree literal, Void nothing) {
      refuse(
          main
              && RUNS_MEMBERS.stream().anyMatch(path::startsWith)
              && literal.getValue() instanceof String text
              && text.contains(" ")
              && SETTING_IN_CAMEL_CASE.matcher(text).find(),
          literal,
          "names a setting in camel case; use its key, which Spring and the command also use");
      return super.visitLiteral(literal, null);
    }

    @Override
    public Void visitAssert(AssertTree check, Void nothing) {
      refuse(true, check, "can be switched off");
      return super.visitAssert(check, null);
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree selected, Void nothing) {
      String used = selected.toString();
      boolean maySleep = application || (main && PROGRAMS.stream().anyMatch(path::startsWith));
      refuse(
          (used.equals("Thread.sleep") && !maySleep) || (main && used.equals(WALL_CLOCK)),
          selected,
          "uses " + used);
      refuse(
          used.endsWith(".getLocation().getPath") || used.endsWith(".getLocation().getFile"),
          selected,
          "takes a URL's path for a file's path, although it has %20 for a space");
      return super.visitMemberSelect(selected, null);
    }

    /** Whether it and all that it is nested in are public, also by standing in an interface. */
    private boolean isPublic(TreePath place) {
      ModifiersTree modifiers =
          switch (place.getLeaf()) {
            case MethodTree method -> method.getModifiers();
            case ClassTree type -> type.getModifiers();
            default -> null;
          };
      Tree outer = place.getParentPath().getLeaf();
      return modifiers != null
          && (modifiers.getFlags().contains(Modifier.PUBLIC)
              || outer.getKind() == Tree.Kind.INTERFACE)
          && (outer.equals(unit) || isPublic(place.getParentPath()));
    }
  }
}
