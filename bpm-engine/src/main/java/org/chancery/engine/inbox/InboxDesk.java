package org.chancery.engine.inbox;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Duties;
import org.chancery.engine.Inboxes;
import org.chancery.engine.TaskIds;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.rights.CaseRights;
import org.chancery.engine.task.Standing;
import org.chancery.engine.task.TaskDesk;
import org.chancery.engine.task.TaskRights;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;

/** Serves inboxes from the open tasks that this node caches in memory. */
public final class InboxDesk implements Inboxes {

    private final Transactions transactions;
    private final InstantSource clock;
    private final OpenTasks open;
    private final PersonMarks marks;
    private final Offers offers;
    private final CaseSearch cases;
    private final Moves moves;
    private final SavedFilters filters;

    public InboxDesk(
            ProcessEngine engine,
            Transactions transactions,
            Ledger ledger,
            PersonKeys keys,
            DeployedFiles files,
            TaskDesk tasks,
            Duties duties,
            CaseRights rights,
            InstantSource clock) {
        Layouts layouts = new Layouts(files);
        Optional<Gate> gate = engine.getProcessEngineConfiguration().getDataSource() instanceof GatedDataSource gated
                ? Optional.of(gated.gate())
                : Optional.empty();
        this.transactions = transactions;
        this.clock = clock;
        this.open = new OpenTasks(transactions, ledger, gate, new TaskReader(layouts));
        this.marks = new PersonMarks(transactions, keys, layouts);
        this.offers = new Offers(layouts);
        this.cases = new CaseSearch(transactions, rights);
        this.moves = new Moves(tasks, duties);
        this.filters = new SavedFilters(transactions, keys, clock);
    }

    /**
     * Loads the open tasks and builds their blind index, so that no user has to wait for it.
     *
     * @param wanted returns {@code false} to stop early
     */
    public void prepare(BooleanSupplier wanted) {
        open.prepare(wanted).stream().takeWhile(pile -> wanted.getAsBoolean()).forEach(marks::make);
    }

    /**
     * Counts the department's unassigned tasks that precede this one in the published order, up to
     * {@link Deadlines#MOST}. Must not be called inside a transaction.
     */
    public int ahead(String taskId, String group) {
        long now = clock.millis();
        Comparator<OpenTask> order =
                Comparator.comparing(task -> task.row(now, Optional.empty()), Sort.URGENCY.order());
        return open.current(piles -> piles.of(Set.of(taskId))).stream()
                .map(pile -> pile.tasks().getFirst())
                .mapToInt(own -> (int) queue(group)
                        .filter(other -> !other.isSurelyAfter(own, now) && order.compare(other, own) < 0)
                        .limit(Deadlines.MOST)
                        .count())
                .sum();
    }

    private Stream<OpenTask> queue(String group) {
        return open.current(Piles::all).stream()
                .filter(pile -> pile.kind().duty().holder().isEmpty())
                .filter(pile -> pile.kind().duty().groups().contains(group))
                .flatMap(pile -> pile.tasks().stream());
    }

    @Override
    public Page page(Actor actor, Filter filter, Sort sort, int offset, int limit) {
        return sight(actor, Piles::all).page(filter, sort, Math.max(offset, 0), Math.max(limit, 0));
    }

    @Override
    public List<Integer> counts(Actor actor, List<Filter> wanted) {
        return wanted.stream().map(sight(actor, Piles::all)::count).toList();
    }

    @Override
    public TaskIds ids(Actor actor, Filter filter) {
        return sight(actor, Piles::all).ids(filter);
    }

    @Override
    public List<Row> rows(Actor actor, Set<String> taskIds) {
        return sight(actor, piles -> piles.of(taskIds))
                .page(Filter.of(Whose.GROUPS), Sort.URGENCY, 0, taskIds.size())
                .rows();
    }

    @Override
    public List<Cases.Summary> cases(Actor actor, String search) {
        return cases.find(actor, search);
    }

    @Override
    public Choices choices(Actor actor) {
        return offers.of(actor, sight(actor, Piles::all).piles());
    }

    private Sight sight(Actor actor, Function<Piles, List<Pile>> part) {
        List<Pile> piles = open.current(part);
        Instant now = clock.instant();
        Standing standing = transactions.run(connection -> Standing.of(connection, actor, now));
        return new Sight(new Reach(standing).of(piles), marks, now);
    }

    @Override
    public boolean mayTake(Actor actor, String taskId) {
        return transactions.run(connection ->
                TaskRights.of(taskId, actor).filter(TaskRights::mayTake).isPresent());
    }

    @Override
    public void move(Actor actor, Move move) {
        moves.make(actor, move);
    }

    @Override
    public void rehearse(Actor actor, Move move) {
        transactions.rehearse(() -> moves.make(actor, move));
    }

    @Override
    public List<Saved> saved(Actor actor) {
        return filters.of(actor);
    }

    @Override
    public void save(Actor actor, String name, String group, Filter filter, Sort sort) {
        filters.save(actor, group, new SavedFilters.Content(name.strip(), filter, sort));
    }

    @Override
    public void discard(Actor actor, String savedId) {
        filters.discard(actor, savedId);
    }

    @Override
    public boolean opensNext(Actor actor) {
        return filters.opensNext(actor);
    }

    @Override
    public void openNext(Actor actor, boolean wanted) {
        filters.openNext(actor, wanted);
    }
}
