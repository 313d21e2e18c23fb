package org.chancery.console.overview;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.MetricTiles;
import org.chancery.console.shell.ShardState;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.WitnessStatus;

/** Shows an administrator whether the system is healthy, as this node sees it, and what is waiting for them. */
@Route("overview")
@RolesAllowed("ADMINISTRATOR")
public class OverviewView extends AbstractConsoleView {

    /** Polled, because the disk changes without a record, and counting on every record would be too costly. */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

    /** @param page the page that has the details */
    private record Check(String name, String icon, boolean passed, String page) {}

    private record Queue(String name, String icon, long count, String page) {}

    private final transient Engine engine;
    private final transient ShardRegistry shards;
    private final transient DiskSpace disk;
    private final transient ErrorMessages errors;
    private final transient Actor actor = CurrentUser.actor();
    private final Div health = new Div();
    private final Div waiting = new Div();

    // Unchanged parts are not redrawn, which would lose the focus.
    private transient List<Check> shownChecks;
    private transient List<Queue> shownQueues;

    public OverviewView(
            Engine engine, ShardRegistry shards, DiskSpace disk, ErrorMessages errors, UiChangeBroadcaster live) {
        super("overview.title");
        this.engine = engine;
        this.shards = shards;
        this.disk = disk;
        this.errors = errors;
        addClassName("wide");
        add(new H1(t("overview.title")), section("health", health), section("waiting", waiting));
        refresh();
        live.poll(REFRESH_INTERVAL, this, this::refresh);
    }

    private Section section(String name, Component content) {
        Section section = new Section(new H2(t("overview." + name)), content);
        section.setId(name);
        return section;
    }

    private void refresh() {
        showHealth(runChecks());
        try {
            showWaiting(countQueues());
        } catch (EngineException unavailable) {
            shownQueues = null;
            waiting.removeAll();
            waiting.add(errors.banner(unavailable, getLocale()));
        }
    }

    private List<Check> runChecks() {
        boolean recording = shards.all().stream().map(ShardState::of).allMatch(ShardState::isWritable)
                && engine.availability() != EngineAvailability.NO_SUBJECT_KEYS;
        return List.of(
                new Check("recording", "ledger", recording, "shards"),
                checkShards(
                        "voters",
                        "nodes",
                        "ledger",
                        shard -> shard.ledger().status().peers().stream()
                                .noneMatch(peer -> peer.role() == LedgerStatus.Role.UNREACHABLE)),
                checkShards(
                        "witnesses",
                        "receipt",
                        "ledger",
                        shard -> shard.ledger().witnesses().status().stream().allMatch(OverviewView::isWorking)),
                checkShards(
                        "database",
                        "shield",
                        "audit",
                        shard -> shard.integrity().status().isConsistent()),
                new Check("disk", "layers", !disk.isLow(), "nodes"));
    }

    /** Links to the page of the first shard that fails. */
    private Check checkShards(String name, String icon, String page, Predicate<Engine> passes) {
        Optional<String> failing = shards.all().stream()
                .filter(shard -> shard.engine().filter(passes.negate()).isPresent())
                .map(shard -> new ShardUrls(shard.name()).url(page))
                .findFirst();
        return new Check(name, icon, failing.isEmpty(), failing.orElse(page));
    }

    private static boolean isWorking(WitnessStatus witness) {
        return witness.splitViews() == 0
                && witness.failure().isEmpty()
                && witness.checkerFailure().isEmpty();
    }

    /** An administrator cannot approve their own requests, so these are not counted. */
    private List<Queue> countQueues() {
        String self = actor.personId();
        long accounts = engine.accounts().findManaged().stream()
                .flatMap(account -> account.pendingChange().stream())
                .filter(change -> !change.requestedBy().equals(self))
                .count();
        long nodes = engine.nodes().overview(actor).proposals().stream()
                .filter(change -> change.state() == ClusterNodeService.State.PROPOSED
                        && !change.proposed().by().equals(self))
                .count();
        long releases = engine.service(ReleaseService.class).pending(actor).stream()
                .filter(release -> release.state() == ReleaseService.State.PROPOSED
                        && !release.proposer().equals(self))
                .count();
        long incidents = engine.service(ProcessAdminService.class).causes(actor).stream()
                .mapToLong(ProcessAdminService.Cause::count)
                .sum();
        return Stream.of(
                        new Queue("accounts", "key", accounts, "users"),
                        new Queue("nodes", "nodes", nodes, "nodes"),
                        new Queue("releases", "pencil", releases, "workbench"),
                        new Queue("incidents", "repair", incidents, "incidents"))
                .filter(queue -> queue.count() > 0)
                .toList();
    }

    private void showHealth(List<Check> checks) {
        if (checks.equals(shownChecks)) {
            return;
        }
        shownChecks = checks;
        MetricTiles tiles = new MetricTiles();
        checks.forEach(check -> tiles.addTile(
                check.passed() ? "within" : "over",
                check.icon(),
                t("overview.check." + check.name()),
                t(check.passed() ? "overview.passed" : "overview.failed"),
                Optional.of(check.page())));
        health.removeAll();
        health.add(
                checks.stream().allMatch(Check::passed)
                        ? MessageBanner.done(t("overview.healthy"), "")
                        : MessageBanner.problem(t("overview.unhealthy"), t("overview.unhealthy.text")),
                tiles);
    }

    private void showWaiting(List<Queue> queues) {
        if (queues.equals(shownQueues)) {
            return;
        }
        shownQueues = queues;
        MetricTiles tiles = new MetricTiles();
        queues.forEach(queue -> tiles.addTile(
                "sometimes",
                queue.icon(),
                t("overview.queue." + queue.name()),
                String.valueOf(queue.count()),
                Optional.of(queue.page())));
        waiting.removeAll();
        waiting.add(queues.isEmpty() ? Widgets.emptyState(t("overview.waiting.none")) : tiles);
    }
}
