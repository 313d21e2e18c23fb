package org.chancery.features.voting.engine;

import java.math.BigInteger;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.SideLedgerAdminService;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.features.voting.ElectionService.FixedRoll;
import org.chancery.features.voting.ElectionService.Outcome;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.ElectionService.Terms;
import org.chancery.features.voting.belenios.ElectionParameters;
import org.chancery.features.voting.belenios.ElectionParameters.Question;
import org.chancery.features.voting.belenios.ElectionTrustees;
import org.chancery.features.voting.belenios.EncryptedTally;
import org.chancery.features.voting.belenios.KeyCeremony;
import org.chancery.features.voting.belenios.MessageCodec;
import org.chancery.features.voting.belenios.PartialDecryption;
import org.chancery.features.voting.belenios.TallyRules;
import org.chancery.features.voting.board.BoardEntry;
import org.chancery.features.voting.board.BoardEntry.Close;
import org.chancery.features.voting.board.BoardEntry.Type;
import org.chancery.features.voting.board.BulletinBoard;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves elections to their next phase on the leader. No transaction spans two ledgers, so each move writes to the board
 * first, unless its entry is already there, and then to the case. A new leader can therefore repeat any move.
 */
final class ElectionWorker implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionWorker.class);

    private final ModuleContext context;
    private final BoardStore boards;
    private final CredentialAuthority credentials;

    /** Issuing credentials takes up to a minute, which must not delay the leader's other tasks. */
    private final ExecutorService executor = DaemonThreads.boundedPool("elections", 1, 1);

    private final Semaphore idle = new Semaphore(1);

    /** By election, the number of partial decryptions among which no set gave a result. */
    private final Map<String, Integer> failedDecryptions = new HashMap<>();

    ElectionWorker(ModuleContext context, BoardStore boards, CredentialAuthority credentials) {
        this.context = context;
        this.boards = boards;
        this.credentials = credentials;
    }

    @Override
    public void run() {
        List<StoredElection> active = read(ElectionRepository::findActive);
        if (context.isSandbox()) {
            active.forEach(this::advance);
        } else if (!active.isEmpty() && idle.tryAcquire()) {
            executor.execute(() -> {
                try {
                    active.forEach(this::advance);
                } finally {
                    idle.release();
                }
            });
        }
    }

    void close() {
        executor.shutdown();
    }

    private void advance(StoredElection start) {
        try {
            StoredElection election = read(elections -> elections.get(start.id()));
            for (StoredElection before = null; !election.equals(before); ) {
                before = election;
                move(election);
                election = read(elections -> elections.get(start.id()));
            }
        } catch (EngineException.NotCurrent
                | EngineException.NoQuorum
                | EngineException.UnknownOutcome
                | EngineException.DiskFull e) {
            LOG.info("Election {} will continue later: {}", start.id(), e.toString());
        } catch (RuntimeException e) {
            if (!(e instanceof EngineException.NotPermitted)) { // the incident explains a refusal
                LOG.error("Election {} cannot continue", start.id(), e);
            }
            String code = EngineException.of("election", e).code();
            context.transactions().run(connection -> {
                findStep(connection, new ElectionRepository(connection).get(start.id()))
                        .ifPresent(step -> {
                            if (code.equals("election.roll-size") && step.isCaught(CreateElectionTask.ROLL_SIZE)) {
                                step.throwError(CreateElectionTask.ROLL_SIZE);
                            } else {
                                step.fail(code);
                            }
                        });
                return code;
            });
        }
    }

    private void move(StoredElection election) {
        if (election.phase().isFinal()) {
            credentials.destroyLink(election);
            failedDecryptions.remove(election.id());
            write(election, (elections, locked) -> elections.deactivate(election.id()));
        } else if (!read(elections -> elections.isCaseRunning(election))) {
            write(election, (elections, locked) -> elections.setPhase(election.id(), Phase.CANCELLED));
        } else if (read(elections -> findStep(elections.connection(), election)).isPresent()) {
            switch (election.phase()) {
                case KEY_CEREMONY -> advanceCeremony(election);
                case OPENING -> open(election);
                case OPEN -> closeIfDue(election);
                case SEALING -> seal(election);
                case DECRYPTING -> decrypt(election);
                default -> {} // the case moves next
            }
        }
    }

    private void advanceCeremony(StoredElection election) {
        if (election.terms().fixedRoll().isEmpty()) {
            fixRoll(election);
        } else if (read(elections -> elections.countMessages(election)).stream()
                .allMatch(count -> count > Round.PUBLIC_KEY.ordinal())) {
            complete(election, Phase.READY, Map.of());
        }
    }

    private void fixRoll(StoredElection election) {
        Instant now = context.clock().instant();
        List<BigInteger> issued = credentials.issueAll(election, now);
        Terms fixed = election.terms().with(new FixedRoll(now, issued.size(), TallyRules.fingerprint(issued)));
        write(election, (elections, locked) -> {
            if (locked.terms().fixedRoll().isEmpty()) {
                elections.setTerms(election.id(), fixed);
            }
        });
    }

    private void open(StoredElection election) {
        if (election.firstEntry().isEmpty()) {
            if (boards.findLedger().isEmpty()) {
                context.shard()
                        .main()
                        .services()
                        .service(SideLedgerAdminService.class)
                        .ensure(BoardEntry.LEDGER);
            }
            boards.findLedger()
                    .ifPresent(ledger -> write(
                            election,
                            (elections, locked) -> elections.setFirstEntry(
                                    election.id(), ledger.head().size())));
            return;
        }
        List<BoardEntry> setup = boards.get(election).parameters().isPresent() ? List.of() : createSetup(election);
        BulletinBoard board =
                boards.append(election, current -> current.parameters().isPresent() ? List.of() : setup);
        ElectionParameters parameters = board.parameters().orElseThrow(() -> new EngineException.NotCurrent(null));
        write(election, (elections, locked) -> {
            Instant closesAt = context.clock().instant().plus(election.votingPeriod());
            elections.setClosingTime(election.id(), closesAt);
            elections.setPhase(election.id(), Phase.OPEN);
            elections.recordEvent(
                    election,
                    "election-opened",
                    Map.of(
                            "fingerprint", parameters.fingerprint(),
                            "voters", board.turnout().voters(),
                            "minimum", election.terms().minimumBallots(),
                            "closes", closesAt.toString()));
        });
    }

    private List<BoardEntry> createSetup(StoredElection election) {
        Terms terms = election.terms();
        KeyCeremony ceremony =
                read(elections -> elections.findMessages(election)).ceremony();
        List<BigInteger> publicCredentials = credentials.issueAll(
                election, terms.fixedRoll().map(FixedRoll::at).orElseGet(context.clock()::instant));
        if (!terms.fixedRoll().stream()
                .allMatch(fixed -> fixed.credentials().equals(TallyRules.fingerprint(publicCredentials)))) {
            throw new EngineException.NotPermitted("election.roll-changed", Map.of());
        }
        return BoardEntry.ofSetup(
                ElectionParameters.create(
                        election.id(),
                        terms.name(),
                        ElectionTrustees.of(ceremony).publicKey(),
                        List.of(Question.singleChoice(terms.question(), terms.options())),
                        election.firstEntry().orElseThrow()),
                ElectionTrustees.toJson(ceremony),
                MessageCodec.write(publicCredentials),
                context.clock().instant().getEpochSecond());
    }

    private void closeIfDue(StoredElection election) {
        if (!context.clock().instant().isBefore(election.closesAt().orElseThrow())) {
            endVoting(election);
            complete(election, Phase.CLOSED, Map.of());
        }
    }

    /** Afterwards, a ballot whose append has timed out is either on the board or late. */
    private void endVoting(StoredElection election) {
        boards.append(election, board -> board.hasEnded() ? List.of() : List.of(BoardEntry.ofEnd(election.id())));
    }

    private void seal(StoredElection election) {
        endVoting(election); // in case the step that collects ballots was interrupted
        BulletinBoard board = boards.append(
                election,
                current -> current.closing().isPresent()
                        ? List.of()
                        : List.of(BoardEntry.of(
                                election.id(),
                                Type.CLOSE,
                                new Close(
                                        Close.encode(election.confirmedVoters()),
                                        election.paperCounts(),
                                        current.computeTally(boards, election.confirmedVoters())))));
        credentials.destroyLink(election);
        write(election, (elections, locked) -> {
            elections.setPhase(election.id(), Phase.DECRYPTING);
            elections.recordEvent(
                    election,
                    "election-closed",
                    Map.of(
                            "tally", board.closing().orElseThrow().tally().fingerprint(),
                            "counted", board.turnout().counted(),
                            "overridden", board.turnout().overridden()));
        });
    }

    /** The trustees' encrypted shares are then deleted, as after any other end. */
    private void declareVoid(StoredElection election) {
        write(
                election,
                (elections, locked) -> findStep(elections.connection(), locked).ifPresent(step -> {
                    elections.setPhase(election.id(), Phase.VOID);
                    if (step.isCaught(TallyTask.TOO_FEW)) {
                        step.throwError(TallyTask.TOO_FEW);
                    } else {
                        step.fail("election.too-few");
                    }
                }));
    }

    private void decrypt(StoredElection election) {
        BulletinBoard sealed = boards.get(election);
        EncryptedTally tally = sealed.closing()
                .orElseThrow(() -> new EngineException.NotCurrent(null))
                .tally();
        if (!sealed.turnout().meets(election.terms().minimumBallots())) {
            if (election.terms().reporting().keepsFewUnopened()) {
                complete(election, Phase.DECIDED, TallyTask.toVariables(sealed.turnout(), toPaperOutcome(sealed)));
            } else {
                declareVoid(election);
            }
            return;
        }
        int sent = (int) read(elections -> elections.countMessages(election)).stream()
                .filter(count -> count > Round.DECRYPTION.ordinal())
                .count();
        if (sent < election.terms().threshold() || sent <= failedDecryptions.getOrDefault(election.id(), 0)) {
            return;
        }
        TrusteeMessages messages = read(elections -> elections.findMessages(election));
        Map<Integer, PartialDecryption> partials = messages.decryptions();
        Optional<ElectionTrustees.Decrypted> decrypted = ElectionTrustees.of(messages.ceremony())
                .decryptWithAny(tally, partials, sealed.turnout().counted());
        if (decrypted.isEmpty()) {
            LOG.warn("A trustee of election {} has sent a false decryption; another trustee is needed", election.id());
            failedDecryptions.put(election.id(), partials.size());
            return;
        }
        List<BoardEntry> entries = new ArrayList<>();
        for (int seat : decrypted.get().trustees()) {
            entries.add(
                    BoardEntry.of(election.id(), Type.DECRYPTION, new BoardEntry.Decryption(seat, partials.get(seat))));
        }
        entries.add(BoardEntry.of(
                election.id(),
                Type.RESULT,
                new BoardEntry.Result(
                        decrypted.get().trustees(), decrypted.get().counts())));
        BulletinBoard board =
                boards.append(election, current -> current.result().isPresent() ? List.of() : entries);
        complete(
                election,
                Phase.DECIDED,
                TallyTask.toVariables(board.turnout(), findOutcome(board).orElseThrow()));
    }

    static Optional<Outcome> findOutcome(BulletinBoard board) {
        return board.result()
                .map(result -> new Outcome(
                        result.counts().getFirst(),
                        board.closing().orElseThrow().paperCounts(),
                        result.trustees(),
                        board.closing().orElseThrow().countUnopened()));
    }

    /** Returns the outcome of a sealed board whose online ballots are never decrypted. */
    static Outcome toPaperOutcome(BulletinBoard board) {
        Close close = board.closing().orElseThrow(() -> new EngineException.NotCurrent(null));
        return new Outcome(
                Collections.nCopies(close.paperCounts().size(), 0),
                close.paperCounts(),
                List.of(),
                close.countUnopened() + board.turnout().counted());
    }

    /** Sets the phase first, because the case may run on to the next election step. */
    private void complete(StoredElection election, Phase next, Map<String, Object> variables) {
        write(
                election,
                (elections, locked) -> findStep(elections.connection(), locked).ifPresent(step -> {
                    elections.setPhase(election.id(), next);
                    step.complete(variables);
                }));
    }

    /** Returns empty if the step has been interrupted, suspended or has an incident. */
    static Optional<WaitingStep> findStep(Connection connection, StoredElection election) {
        TaskTemplate template = switch (election.phase()) {
            case KEY_CEREMONY, READY -> CreateElectionTask.TEMPLATE;
            case OPENING, OPEN, CLOSED -> CollectBallotsTask.TEMPLATE;
            case SEALING, DECRYPTING, DECIDED, VOID, CANCELLED -> TallyTask.TEMPLATE;
        };
        return WaitingStep.find(connection, election.step(), template.name()).filter(step -> !step.blocked());
    }

    /** Does nothing if the election has left its phase in the meantime. */
    private void write(StoredElection election, BiConsumer<ElectionRepository, StoredElection> change) {
        context.transactions().runWithRetry(connection -> {
            ElectionRepository elections = new ElectionRepository(connection);
            StoredElection locked = elections.lock(election.id());
            if (locked.phase() == election.phase()) {
                change.accept(elections, locked);
            }
            return locked;
        });
    }

    private <T> T read(Function<ElectionRepository, T> query) {
        return context.transactions().run(connection -> query.apply(new ElectionRepository(connection)));
    }
}
