/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.driver.VirtualCluster;
import io.github.election4j.core.driver.VirtualCluster.Link;
import io.github.election4j.core.driver.VirtualCluster.Message;
import io.github.election4j.core.driver.VirtualMember;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The commands of the golden scenarios, one per line.
 *
 * <ul>
 *   <li>{@code cluster a b:2 w:0 o:observer} starts the founders (a number is a priority), which
 *       first reach each other after a timeout. With {@code meet a b c} they do so at once.
 *       Earlier: {@code minimum-quorum 3}, {@code active-when-elected}. Later: {@code join d}. At
 *       any time, {@code timeouts a=160 b=200} sets the election timeouts.
 *   <li>{@code lead a} lets the cluster elect a, whose timeout is the shortest, and prints nothing.
 *   <li>{@code timeout a} lets time pass, without messages, until a campaigns. {@code tick 50} lets
 *       50 ms pass without messages. {@code run 500} lets 500 ms pass with a network that delivers
 *       after 1 ms, and prints only events.
 *   <li>{@code deliver}, {@code deliver a->b}, {@code deliver-reversed a->b}, {@code drop}, {@code
 *       drop a->b} and {@code duplicate a->b} act on the messages in flight.
 *   <li>{@code cut a->b}, {@code cut a-b}, {@code isolate a}, {@code heal a-b}, {@code heal}.
 *   <li>{@code crash a}, {@code restart a}, {@code wipe a} (its disk), {@code pause a}, {@code
 *       resume a}, {@code close a}, {@code fill-disk a}, {@code clock-jump a 5000}.
 *   <li>{@code resign a}, {@code resign a to b}, {@code hold-tasks a}, {@code tasks-overran a},
 *       {@code reset a}, {@code evidence a about b}, {@code members a = a b c}.
 *   <li>{@code replicas a b c} starts replicas instead of a cluster. The script then decides in
 *       place of {@code core.replicas}: {@code founders a = a b c:observer}, {@code ineligible a},
 *       {@code caretaker a} (is wanted), {@code start-again a}, {@code members} and {@code resign}.
 *   <li>{@code status} prints each node's view.
 * </ul>
 */
final class ScenarioCommands {

  private static final long FIRST_TIMEOUT = 160;
  private static final long NEXT_TIMEOUT = 30;
  private static final long SETTLED = 400;
  private static final int MAX_DELIVERIES = 1_000;

  private final ScenarioNarrator narrator = new ScenarioNarrator();
  private final Map<String, Long> timeouts = new HashMap<>();
  private int minimumQuorum = 1;
  private Activation activation = Activation.WHEN_EXCLUSIVE;
  private long yieldMillis;
  private Optional<VirtualCluster> started = Optional.empty();

  /** Runs a command, and returns its lines of output. */
  List<String> run(String line) {
    List<String> words = Arrays.asList(line.trim().split("\\s+"));
    List<String> rest = words.subList(1, words.size());
    List<String> shown = new ArrayList<>();
    switch (words.getFirst()) {
      case "timeouts" -> rest.forEach(this::setTimeout);
      case "minimum-quorum" -> minimumQuorum = Integer.parseInt(rest.getFirst());
      case "active-when-elected" -> activation = Activation.WHEN_ELECTED;
      case "yield-after" -> yieldMillis = Long.parseLong(rest.getFirst());
      case "cluster" -> {
        narrator.beBrief(true);
        begin(rest, VirtualCluster::bootstrap);
        narrator.beBrief(false);
      }
      case "meet" -> begin(rest, VirtualCluster::meet);
      case "replicas" -> {
        begin(rest, VirtualCluster::startReplicas);
        narrator.take();
      }
      case "status" -> cluster().members().forEach(node -> shown.add(status(node)));
      default -> {
        if (!runOnTime(words.getFirst(), rest)
            && !runOnNetwork(words.getFirst(), rest)
            && !runOnProcess(words.getFirst(), rest)
            && !runOnMachine(words.getFirst(), rest)) {
          throw new AssertionError("unknown command: " + line);
        }
      }
    }
    List<String> told = new ArrayList<>(narrator.take());
    told.addAll(shown);
    return told;
  }

  // ---- cluster

  private void setTimeout(String words) {
    int equals = words.indexOf('=');
    timeouts.put(words.substring(0, equals), Long.parseLong(words.substring(equals + 1)));
  }

  private void begin(List<String> words, BiConsumer<VirtualCluster, List<Member>> start) {
    List<Member> members = MachineDriver.membersOf(words.toArray(String[]::new));
    for (int i = 0; i < members.size(); i++) {
      timeouts.putIfAbsent(members.get(i).id(), FIRST_TIMEOUT + i * NEXT_TIMEOUT);
    }
    VirtualCluster cluster =
        new VirtualCluster(
            MachineDriver.setup(
                MachineDriver.settings(activation, minimumQuorum, yieldMillis),
                id ->
                    new FixedTimeout(() -> timeouts.getOrDefault(id, MachineDriver.MAX_ELECTION))),
            narrator);
    started = Optional.of(cluster);
    start.accept(cluster, members);
  }

  private VirtualCluster cluster() {
    return started.orElseThrow(() -> new AssertionError("expected the command 'cluster' before"));
  }

  private String status(VirtualMember node) {
    if (!node.isRunning()) {
      return "       %s  is down".formatted(node.id());
    }
    NodeView view = node.view();
    String leader =
        view.leader()
            .map(known -> "knows leader %s of term %d".formatted(known.id(), known.term()))
            .orElse("knows no leader");
    return "       %s  %s of term %d, configuration %s, %s%s%s"
        .formatted(
            node.id(),
            ScenarioWords.of(view.role()),
            view.term(),
            view.cluster().configuration().id(),
            leader,
            lease(view),
            node.isPaused() ? ", stands still" : "");
  }

  private String lease(NodeView view) {
    long nowNanos = cluster().nowNanos();
    if (view.isActive(nowNanos)) {
      return ", active for another %d ms"
          .formatted(ScenarioWords.millis(view.lease().untilNanos() - nowNanos));
    }
    long waitNanos = view.lease().fromNanos() - nowNanos;
    return view.lease().held() && waitNanos > 0
        ? ", active in %d ms at the earliest".formatted(ScenarioWords.millis(waitNanos))
        : "";
  }

  // ---- time

  private boolean runOnTime(String command, List<String> rest) {
    switch (command) {
      case "tick" ->
          cluster().passWithoutMessages(Duration.ofMillis(Long.parseLong(rest.getFirst())));
      case "run" -> {
        narrator.beBrief(true);
        cluster().pass(Duration.ofMillis(Long.parseLong(rest.getFirst())));
        narrator.beBrief(false);
      }
      case "timeout" -> untilCampaign(rest.getFirst());
      case "lead" -> untilSettled(rest.getFirst());
      default -> {
        return false;
      }
    }
    return true;
  }

  private void untilSettled(String id) {
    cluster().pass(Duration.ofMillis(SETTLED));
    if (!cluster().member(id).isActive()) {
      throw new AssertionError(id + " does not lead");
    }
    narrator.take();
  }

  private void untilCampaign(String id) {
    long before = questions(id);
    for (long waited = 0; questions(id) == before; waited++) {
      if (waited > 10 * MachineDriver.MAX_ELECTION) {
        throw new AssertionError(id + " does not campaign");
      }
      cluster().passWithoutMessages(Duration.ofMillis(1));
    }
  }

  private long questions(String id) {
    return cluster().underWay().stream()
        .filter(message -> message.isRequest() && message.from().equals(id))
        .filter(message -> !(message.call().request() instanceof PeerRequest.Heartbeat))
        .count();
  }

  // ---- network

  private boolean runOnNetwork(String command, List<String> rest) {
    switch (command) {
      case "deliver" -> {
        if (rest.isEmpty()) {
          deliverAll();
        } else {
          onLink(rest.getFirst()).forEach(cluster()::deliver);
        }
      }
      case "deliver-reversed" -> onLink(rest.getFirst()).reversed().forEach(cluster()::deliver);
      case "drop" -> {
        List<Message> dropped = rest.isEmpty() ? cluster().underWay() : onLink(rest.getFirst());
        dropped.forEach(cluster()::lose);
      }
      case "duplicate" -> onLink(rest.getFirst()).forEach(cluster()::duplicate);
      case "cut" -> links(rest.getFirst()).forEach(link -> cluster().cut(link.from(), link.to()));
      case "isolate" ->
          allLinks().stream()
              .filter(
                  link -> link.from().equals(rest.getFirst()) || link.to().equals(rest.getFirst()))
              .forEach(link -> cluster().cut(link.from(), link.to()));
      case "heal" -> {
        List<Link> healed = rest.isEmpty() ? allLinks() : links(rest.getFirst());
        healed.forEach(link -> cluster().heal(link.from(), link.to()));
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void deliverAll() {
    for (int delivered = 0; delivered < MAX_DELIVERIES; delivered++) {
      Optional<Message> next =
          cluster().underWay().stream()
              .filter(message -> !cluster().member(message.to()).isPaused())
              .findFirst();
      if (next.isEmpty()) {
        return;
      }
      cluster().deliver(next.get());
    }
    throw new AssertionError("the nodes do not stop talking");
  }

  private List<Message> onLink(String words) {
    List<Link> links = links(words);
    return cluster().underWay().stream().filter(message -> links.contains(message.link())).toList();
  }

  private static List<Link> links(String words) {
    String[] oneWay = words.split("->", -1);
    if (oneWay.length == 2) {
      return List.of(new Link(oneWay[0], oneWay[1]));
    }
    String[] bothWays = words.split("-", -1);
    return List.of(new Link(bothWays[0], bothWays[1]), new Link(bothWays[1], bothWays[0]));
  }

  private List<Link> allLinks() {
    List<Link> links = new ArrayList<>();
    for (VirtualMember from : cluster().members()) {
      for (VirtualMember to : cluster().members()) {
        if (from != to) {
          links.add(new Link(from.id(), to.id()));
        }
      }
    }
    return links;
  }

  // ---- processes

  private boolean runOnProcess(String command, List<String> rest) {
    switch (command) {
      case "join" -> cluster().join(MachineDriver.membersOf(rest.getFirst()).getFirst());
      case "crash" -> cluster().crash(rest.getFirst());
      case "restart" -> cluster().member(rest.getFirst()).restart();
      case "start-again" -> cluster().member(rest.getFirst()).startAgain();
      case "wipe" -> cluster().member(rest.getFirst()).wipe();
      case "pause" -> cluster().member(rest.getFirst()).pause();
      case "resume" -> cluster().member(rest.getFirst()).resume();
      case "fill-disk" -> cluster().member(rest.getFirst()).fillDisk();
      case "hold-tasks" -> cluster().member(rest.getFirst()).holdTasks();
      case "evidence" -> cluster().member(rest.getFirst()).suspect(rest.get(2));
      default -> {
        return false;
      }
    }
    return true;
  }

  // ---- machines

  private boolean runOnMachine(String command, List<String> rest) {
    Optional<Input> input =
        Optional.ofNullable(
            switch (command) {
              case "resign" ->
                  new Input.ResignRequested(
                      rest.size() > 2 ? Optional.of(rest.get(2)) : Optional.empty());

              case "tasks-overran" -> new Input.TasksOverran(termOf(rest.getFirst()));
              case "reset" -> new Input.ResetRequested();

              case "proof" -> new Input.ProcessDead(rest.get(2), Long.parseLong(rest.get(3)));
              case "close" -> new Input.CloseRequested();
              case "clock-jump" ->
                  new Input.ClockJumped(Long.parseLong(rest.get(1)) * MachineDriver.MILLISECOND);
              case "members" ->
                  cluster().member(rest.getFirst()).isReplica()
                      ? new Input.MembersChosen(withIdentities(listIn(rest)))
                      : new Input.MembersProposed(listIn(rest));
              case "founders" -> new Input.FoundersChosen(withIdentities(listIn(rest)));
              case "ineligible" -> new Input.EligibilityChanged(false);
              case "caretaker" -> new Input.CaretakerWanted(true);
              default -> null;
            });
    input.ifPresent(given -> cluster().member(rest.getFirst()).submit(given));
    return input.isPresent();
  }

  /** The members after the equals sign in {@code a = a b c}. */
  private static List<Member> listIn(List<String> words) {
    return MachineDriver.membersOf(words.subList(2, words.size()).toArray(String[]::new));
  }

  private List<ConfigurationMember> withIdentities(List<Member> members) {
    return members.stream()
        .map(each -> Configurations.founder(each).withIdentity(identityOf(each.id())))
        .toList();
  }

  private long identityOf(String id) {
    return cluster().member(id).identity();
  }

  private long termOf(String id) {
    return cluster().member(id).view().term();
  }

  /** Records each action of the machines as a line. A request to several peers is one line. */
  static final class ScenarioNarrator implements VirtualCluster.Observer {

    private final List<String> lines = new ArrayList<>();
    private Optional<Question> question = Optional.empty();
    private final Map<String, List<Member>> members = new HashMap<>();
    private boolean brief;

    /** A request that is being sent to one peer after another. */
    private record Question(long nowNanos, String asking, String words, List<String> asked) {

      boolean isAlso(long otherNanos, String other, String otherWords) {
        return nowNanos == otherNanos && asking.equals(other) && words.equals(otherWords);
      }
    }

    /** Omits messages, writes, and configurations that only record identities. */
    void beBrief(boolean wanted) {
      brief = wanted;
    }

    List<String> take() {
      endQuestion();
      List<String> taken = List.copyOf(lines);
      lines.clear();
      return taken;
    }

    @Override
    public void onEffect(VirtualMember node, Effect effect, long nowNanos) {
      switch (effect) {
        case Effect.Persist persist ->
            detail(nowNanos, node.id(), ScenarioWords.written(node.disk(), persist.record()));
        case Effect.Announce announce -> event(nowNanos, node.id(), announce.event());
        case Effect.EndTasks _ -> say(nowNanos, node.id(), "ends its tasks");
        case Effect.HandOverEnded ended ->
            say(
                nowNanos,
                node.id(),
                "hand-over %s: %s".formatted(word(ended.outcome()), ended.detail()));
        case Effect.MembersProgress progress ->
            say(
                nowNanos,
                node.id(),
                "members %s: %s".formatted(word(progress.outcome()), progress.detail()));
        case Effect.Call _ -> {}
        case Effect.Respond _ -> {}
        case Effect.ArmTimer _ -> {}
        case Effect.ReplyRefused _ -> {}
        case Effect.StopRepeating _ -> {}
        case Effect.CallNonMember _ -> {}
        case Effect.Publish _ -> {}
      }
    }

    @Override
    public void onSent(Message message, long nowNanos) {
      message
          .reply()
          .ifPresentOrElse(
              reply ->
                  detail(
                      nowNanos,
                      message.from(),
                      "answers %s: %s".formatted(message.to(), ScenarioWords.of(reply))),
              () -> ask(nowNanos, message.from(), message.call()));
    }

    @Override
    public void onLost(Message message, long nowNanos) {
      String words =
          message.reply().map(ScenarioWords::of).orElse(ScenarioWords.of(message.call().request()));
      detail(nowNanos, message.to(), "never hears from %s: %s".formatted(message.from(), words));
    }

    @Override
    public void onRefused(Message request, String reason, long nowNanos) {
      detail(
          nowNanos,
          request.to(),
          "refuses the request of %s: %s".formatted(request.from(), reason));
    }

    void say(long nowNanos, String id, String words) {
      endQuestion();
      lines.add("%6d %s  %s".formatted(ScenarioWords.millis(nowNanos), id, words));
    }

    private void event(long nowNanos, String id, ElectionEvent event) {
      boolean sameMembers =
          event instanceof ElectionEvent.MembersChanged changed
              && changed.members().equals(members.put(id, changed.members()));
      if (brief && (sameMembers || event instanceof ElectionEvent.Started)) {
        return;
      }
      ScenarioWords.of(event).ifPresent(words -> say(nowNanos, id, words));
    }

    private void detail(long nowNanos, String id, String words) {
      if (!brief) {
        say(nowNanos, id, words);
      }
    }

    private void ask(long nowNanos, String id, VirtualCluster.Call call) {
      String words = ScenarioWords.of(call.request());
      if (brief) {
        return;
      }
      if (question.filter(asked -> asked.isAlso(nowNanos, id, words)).isEmpty()) {
        endQuestion();
        question = Optional.of(new Question(nowNanos, id, words, new ArrayList<>()));
      }
      question.orElseThrow().asked().add(call.callee());
    }

    private void endQuestion() {
      Optional<Question> ended = question;
      question = Optional.empty();
      ended.ifPresent(asked ->
          say(
              asked.nowNanos(),
              asked.asking(),
              "asks %s: %s".formatted(String.join(", ", asked.asked()), asked.words())));
    }

    private static String word(Enum<?> outcome) {
      return outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
