package org.chancery.features.voting.engine;

import java.io.OutputStream;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.belenios.Ballot;
import org.chancery.features.voting.belenios.ElectionTrustees;
import org.chancery.features.voting.belenios.KeyCeremony;
import org.chancery.features.voting.belenios.MessageCodec;
import org.chancery.features.voting.belenios.PartialDecryption;
import org.chancery.features.voting.belenios.ProtocolException;
import org.chancery.features.voting.belenios.SignedMessage;
import org.chancery.features.voting.belenios.TrusteeKey;
import org.chancery.features.voting.belenios.VoterCredential;
import org.chancery.features.voting.board.BoardEntry;
import org.chancery.features.voting.board.BoardFile;
import org.chancery.features.voting.board.BulletinBoard;
import org.chancery.features.voting.board.BulletinBoard.TrackedBallot;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Receipt;

record DefaultElectionService(ModuleContext context, BoardStore boards, CredentialAuthority credentials)
        implements ElectionService {

    private static final Duration SHOWN_AFTER_VOTING = Duration.ofDays(30);

    /** @param position in the list of public credentials */
    private record Voter(VoterCredential credential, BigInteger publicKey, int position) {}

    @Override
    public List<Election> list(int page) {
        return read(elections -> elections.findPage(page).stream()
                .map(election -> toElection(elections, election))
                .toList());
    }

    @Override
    public Election get(String id) {
        return read(elections -> toElection(elections, elections.get(id)));
    }

    @Override
    public Optional<Election> findByCase(String caseNumber) {
        return read(elections -> elections.findByCase(caseNumber).map(election -> toElection(elections, election)));
    }

    @Override
    public List<Election> listForVoter(Actor voter) {
        Instant oldest = context.clock().instant().minus(SHOWN_AFTER_VOTING);
        return findIdentifier(voter).stream()
                .flatMap(identifier -> read(elections -> elections.findClosingAfter(oldest)).stream()
                        .filter(election -> credentials.isListed(election.terms(), identifier)))
                .map(election -> read(elections -> toElection(elections, election)))
                .toList();
    }

    @Override
    public List<Turn> listTurns(Actor trustee) {
        return listActive().stream()
                .flatMap(election -> findTurn(election, trustee).stream())
                .toList();
    }

    /** Returns the elections whose trustees may have something to do. */
    List<Election> listActive() {
        return read(elections -> elections.findActive().stream()
                .filter(election -> election.phase() == Phase.KEY_CEREMONY || election.phase() == Phase.DECRYPTING)
                .map(election -> toElection(elections, election))
                .toList());
    }

    Optional<Turn> findTurn(Election election, Actor user) {
        List<Integer> seats = user.hasRole(Actor.Role.CLERK) ? election.seatsOf(user) : List.of();
        return election.round()
                .filter(_ -> !seats.isEmpty())
                .flatMap(round -> read(elections -> {
                    StoredElection stored = elections.get(election.id());
                    List<List<String>> persons = elections.findPersons(stored);
                    boolean seated = persons.stream().anyMatch(acted -> acted.contains(user.personId()));
                    return seats.stream()
                            .filter(seat -> !election.hasSent(seat, round))
                            .filter(seat -> round == Round.CERTIFICATE
                                    ? !seated
                                    : persons.get(seat - 1).contains(user.personId()))
                            .findFirst()
                            .flatMap(seat -> ElectionWorker.findStep(elections.connection(), stored)
                                    .map(step -> new Turn(election, seat, round, step.findDeadline())));
                }));
    }

    private Election toElection(ElectionRepository elections, StoredElection election) {
        return new Election(
                election.id(),
                election.terms(),
                election.phase() == Phase.OPEN && !isOpen(election) ? Phase.CLOSED : election.phase(),
                election.closesAt(),
                election.paperVoters().cardinality(),
                election.confirmedVoters().cardinality(),
                elections.countMessages(election));
    }

    private boolean isOpen(StoredElection election) {
        return election.phase() == Phase.OPEN
                && context.clock().instant().isBefore(election.closesAt().orElseThrow());
    }

    @Override
    public Optional<Board> findBoard(String id) {
        StoredElection election = load(id);
        return findOpened(election)
                .map(board -> new Board(
                        board.parameters().orElseThrow().text(),
                        board.turnout(),
                        board.closing().map(close -> MessageCodec.write(close.tally())),
                        election.phase() == Phase.DECIDED
                                        && !board.turnout()
                                                .meets(election.terms().minimumBallots())
                                ? Optional.of(ElectionWorker.toPaperOutcome(board))
                                : ElectionWorker.findOutcome(board),
                        board.listOtherEntries()));
    }

    private Optional<BulletinBoard> findOpened(StoredElection election) {
        return Optional.of(election)
                .filter(_ -> election.closesAt().isPresent() && election.phase() != Phase.CANCELLED)
                .map(this::requireOpened);
    }

    /** A standby's side ledger can lag behind its database. */
    private BulletinBoard requireOpened(StoredElection election) {
        BulletinBoard board = boards.get(election);
        if (board.parameters().isEmpty()) {
            throw new EngineException.NotCurrent(null);
        }
        return board;
    }

    @Override
    public List<TrackedBallot> listBallots(String id, int page) {
        return findOpened(load(id))
                .map(board -> board.listBallots((long) Math.max(0, page) * PAGE_SIZE, PAGE_SIZE))
                .orElse(List.of());
    }

    @Override
    public Optional<TrackedBallot> findBallot(String id, String trackingCode) {
        return findOpened(load(id)).flatMap(board -> board.findBallot(trackingCode));
    }

    @Override
    public String getEntry(String id, long index) {
        return findOpened(load(id))
                .flatMap(board -> board.findEntry(boards, index))
                .orElseThrow(() -> new EngineException.NotFound("entry", Long.toString(index)))
                .json();
    }

    @Override
    public Consumer<OutputStream> exportArchive(String id) {
        BulletinBoard board = requireTallied(load(id));
        return out -> board.writeArchive(boards, out);
    }

    @Override
    public Consumer<OutputStream> exportBoard(String id) {
        BulletinBoard board = requireTallied(load(id));
        long first = board.firstEntry();
        Receipt receipt = BoardStore.translate(
                        () -> context.ledger().sideLedgers().receipt(BoardEntry.LEDGER, board.lastEntry()))
                .orElseThrow(() -> refusal("election.not-anchored"));
        List<Hash> proof = boards.ledger().inclusionProof(first, first + 1);
        return out -> BoardFile.write(out, id, boards, first, proof, receipt.index(), receipt.text());
    }

    private BulletinBoard requireTallied(StoredElection election) {
        return findOpened(election)
                .filter(board -> board.closing().isPresent())
                .orElseThrow(() -> refusal("election.not-tallied"));
    }

    @Override
    public Booth enterBooth(Actor user, String id) {
        StoredElection election = load(id);
        Voter voter = admit(user, election);
        BulletinBoard board = boards.get(election);
        return new Booth(
                board.parameters().orElseThrow().text(),
                voter.credential().code(),
                board.ballotsOf(voter.position()).reversed().stream()
                        .map(TrackedBallot::trackingCode)
                        .findFirst(),
                election.confirmedVoters().get(voter.position()));
    }

    private Voter admit(Actor user, StoredElection election) {
        require(isOpen(election), "election.not-open");
        String identifier = findIdentifier(user).orElseThrow(() -> refusal("election.unverified"));
        VoterCredential credential =
                credentials.derive(election, List.of(identifier)).getFirst();
        BigInteger publicKey = credential.publicKey();
        int position = requireOpened(election).findVoter(publicKey).orElseThrow(() -> refusal("election.not-on-roll"));
        return new Voter(credential, publicKey, position);
    }

    private Optional<String> findIdentifier(Actor user) {
        return context.shard()
                .main()
                .services()
                .service(AccountService.class)
                .findByPersonId(user.personId())
                .map(account -> account.profile().verifiedIdentifier())
                .filter(verified -> !verified.isEmpty());
    }

    @Override
    public String cast(Actor user, String id, String text) {
        requireSize(text);
        StoredElection election = load(id);
        String code = MessageCodec.fingerprint(text);
        // A retry must find what the previous leader committed. Appending nothing fails until this node has all of it.
        if (findOpened(election).isPresent() && isCommitted(boards.append(election, board -> List.of()), code)) {
            return code;
        }
        Voter voter = admit(user, election);
        check(() -> {
            Ballot ballot = Ballot.parse(text);
            require(ballot.credential().equals(voter.publicKey()), "election.other-credential");
            ballot.verify(boards.get(election).parameters().orElseThrow());
        });
        BulletinBoard after = boards.append(election, board -> {
            require(!board.hasEnded(), "election.not-open");
            require(board.ballotsOf(voter.position()).size() < MAX_BALLOTS_PER_VOTER, "election.too-many-ballots");
            return List.of(new BoardEntry(id, BoardEntry.Type.BALLOT, text));
        });
        require(isCommitted(after, code), "election.not-open");
        return code;
    }

    /** @throws NotPermitted for a ballot that no longer counts, since "accepted" would mislead its sender */
    private static boolean isCommitted(BulletinBoard board, String trackingCode) {
        Optional<TrackedBallot> ballot = board.findBallot(trackingCode);
        ballot.ifPresent(found -> require(
                found.status() == BulletinBoard.Status.COUNTS,
                found.status() == BulletinBoard.Status.LATE ? "election.not-open" : "election.replaced"));
        return ballot.isPresent();
    }

    @Override
    public void recordPaperVoters(Actor clerk, String id, List<String> identifiers, boolean voted) {
        StoredElection election = load(id);
        boolean confirms = election.terms().isChecker(clerk);
        require(confirms || election.terms().isPollingClerk(clerk), "election.polling-only");
        require(election.phase().acceptsPaperVotes(), "election.no-paper-votes");
        if (identifiers.isEmpty() || identifiers.size() > MAX_PAPER_BATCH) {
            throw new InvalidInput("identifiers", "election.paper-batch", Map.of("max", MAX_PAPER_BATCH));
        }
        BulletinBoard board = requireOpened(election);
        List<Integer> positions = credentials.deriveFor(clerk, election, identifiers).stream()
                .map(credential -> board.findVoter(credential.publicKey()).orElse(-1))
                .toList();
        requireEachLine(positions, position -> position >= 0, "election.paper-unknown");
        context.transactions().executeWithRetry(clerk, connection -> {
            ElectionRepository elections = new ElectionRepository(connection);
            StoredElection locked = elections.lock(id);
            require(locked.phase().acceptsPaperVotes(), "election.no-paper-votes");
            BitSet voters = (BitSet) locked.paperVoters().clone();
            BitSet confirmed = (BitSet) locked.confirmedVoters().clone();
            if (confirms && voted) {
                requireEachLine(positions, voters::get, "election.paper-unrecorded");
            }
            positions.forEach(position -> (confirms ? confirmed : voters).set(position, voted));
            confirmed.and(voters);
            if (!voters.equals(locked.paperVoters()) || !confirmed.equals(locked.confirmedVoters())) {
                elections.setPaperVoters(id, voters, confirmed);
                elections.recordEvent(
                        locked,
                        "paper-voters-recorded",
                        Map.of("paperVoters", voters.cardinality(), "confirmed", confirmed.cardinality()));
            }
        });
    }

    private static void requireEachLine(List<Integer> positions, IntPredicate isValid, String code) {
        String lines = IntStream.range(0, positions.size())
                .filter(line -> !isValid.test(positions.get(line)))
                .mapToObj(line -> Integer.toString(line + 1))
                .collect(Collectors.joining(", "));
        if (!lines.isEmpty()) {
            throw new InvalidInput("identifiers", code, Map.of("lines", lines));
        }
    }

    @Override
    public List<List<String>> listTrusteeMessages(Actor trustee, String id) {
        StoredElection election = loadForTrustee(trustee, id);
        return read(elections -> elections.findMessages(election).bySeat());
    }

    @Override
    public List<String> listCredentials(Actor trustee, String id) {
        return requireTallied(loadForTrustee(trustee, id)).listCredentials();
    }

    @Override
    public List<String> listCountedBallots(Actor trustee, String id, int page) {
        BulletinBoard board = requireTallied(loadForTrustee(trustee, id));
        return BoardStore.translate(() -> board.readCounted(boards, (long) Math.max(0, page) * PAGE_SIZE, PAGE_SIZE));
    }

    private StoredElection loadForTrustee(Actor trustee, String id) {
        StoredElection election = load(id);
        require(election.terms().trustees().stream().anyMatch(trustee.groups()::contains), "election.trustees-only");
        return election;
    }

    @Override
    public void submit(Actor trustee, String id, int seat, Round round, String message) {
        requireSize(message);
        StoredElection election = load(id);
        TrusteeMessages earlier = read(elections -> {
            requireTurn(elections, election, trustee, seat, round);
            return elections.findMessages(election);
        });
        // Outside the transaction, because it is slow. The messages of earlier rounds never change.
        String canonical = check(() -> MessageCodec.write(verify(election, earlier, seat, round, message)));
        context.transactions().executeWithRetry(trustee, connection -> {
            ElectionRepository elections = new ElectionRepository(connection);
            StoredElection locked = elections.lock(id);
            requireTurn(elections, locked, trustee, seat, round);
            elections.addMessage(id, seat, round, trustee.personId(), canonical);
            elections.recordEvent(
                    locked,
                    "trustee-message",
                    Map.of("seat", seat, "round", round.name(), "hash", MessageCodec.fingerprint(canonical)));
        });
    }

    private void requireTurn(
            ElectionRepository elections, StoredElection stored, Actor trustee, int seat, Round round) {
        Election election = toElection(elections, stored);
        require(election.seatsOf(trustee).contains(seat), "election.trustees-only");
        require(election.round().equals(Optional.of(round)) && !election.hasSent(seat, round), "election.other-round");
        require(!elections.hasActedForOtherSeat(stored.id(), seat, trustee.personId()), "election.second-seat");
    }

    private Object verify(StoredElection election, TrusteeMessages earlier, int seat, Round round, String json) {
        KeyCeremony ceremony = earlier.ceremony();
        return switch (round) {
            case CERTIFICATE -> {
                SignedMessage certificate = MessageCodec.read(json, SignedMessage.class);
                KeyCeremony.verifyCertificate(
                        certificate,
                        KeyCeremony.Context.of(earlier.bySeat().size(), earlier.threshold(), seat),
                        election.terms().rules());
                yield certificate;
            }
            case POLYNOMIAL -> {
                KeyCeremony.Polynomial polynomial = MessageCodec.read(json, KeyCeremony.Polynomial.class);
                ceremony.verifyPolynomial(seat, polynomial);
                yield polynomial;
            }
            case PUBLIC_KEY -> {
                TrusteeKey key = MessageCodec.read(json, TrusteeKey.class);
                ceremony.verifyKey(seat, key);
                yield key;
            }
            case DECRYPTION -> {
                BulletinBoard board = requireOpened(election);
                require(board.turnout().meets(election.terms().minimumBallots()), "election.too-few");
                PartialDecryption partial = MessageCodec.read(json, PartialDecryption.class);
                partial.verify(
                        board.parameters().orElseThrow(),
                        board.closing()
                                .orElseThrow(() -> new EngineException.NotCurrent(null))
                                .tally(),
                        ElectionTrustees.of(ceremony).keyOf(seat));
                yield partial;
            }
        };
    }

    private StoredElection load(String id) {
        return read(elections -> elections.get(id));
    }

    private <T> T read(Function<ElectionRepository, T> query) {
        return context.transactions().run(connection -> query.apply(new ElectionRepository(connection)));
    }

    private static void requireSize(String message) {
        check(() -> ProtocolException.Reason.MALFORMED.unless(message.length() <= MAX_MESSAGE_LENGTH));
    }

    private static void check(Runnable verification) {
        check(() -> {
            verification.run();
            return true;
        });
    }

    private static <T> T check(Supplier<T> verification) {
        try {
            return verification.get();
        } catch (ProtocolException e) {
            throw new InvalidInput("", e.reason().messageKey(), Map.of());
        }
    }

    private static void require(boolean condition, String code) {
        if (!condition) {
            throw refusal(code);
        }
    }

    private static NotPermitted refusal(String code) {
        return new NotPermitted(code, Map.of());
    }
}
