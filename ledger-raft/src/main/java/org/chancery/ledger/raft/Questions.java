package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.Roster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * RPC between members, for the layers above the ledger. A request travels as a Raft read of the peer's state, so it
 * uses the group's connections and authentication. A prefix distinguishes it from a leaf request ({@link LeafCopy}).
 */
final class Questions implements Members {

    private static final byte[] MARK = "question:".getBytes(StandardCharsets.US_ASCII);

    private static final Logger LOG = LoggerFactory.getLogger(Questions.class);
    private static final Duration HAND_OVER = Duration.ofSeconds(2);

    private static final String READY = "ready";
    private static final String FORM = "form";
    private static final String GROUP = "group";
    private static final byte[] YES = {1};
    private static final byte[] NO = {0};
    private static final Duration SHORTLY = Duration.ofMillis(500);

    /** Idle threads terminate on their own. */
    static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("question").factory());

    private final VoterSlot slot;
    private final LeadCheck lead;
    private volatile boolean ready;
    private volatile int form;
    private volatile Optional<ClusterWatch> watch = Optional.empty();
    private volatile boolean room = true;
    private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();

    private final Map<String, ShardMembers> shards = new ConcurrentHashMap<>();

    Questions(VoterSlot slot) {
        this.slot = slot;
        this.lead = new LeadCheck(
                this, () -> slot.running().map(running -> running.voter().ledger()), THREADS);
        answer(READY, question -> ready && room ? YES : NO);
        answer(FORM, question -> new byte[] {(byte) (hasEngine() ? form : 0)});
        answer(GROUP, group -> takesPart(new String(group, StandardCharsets.US_ASCII)) ? YES : NO);
    }

    private boolean hasEngine() {
        return ready || shards.values().stream().anyMatch(ShardMembers::hasEngine);
    }

    /** Returns the messaging for a shard; always the same instance. */
    ShardMembers ofShard(String name) {
        return shards.computeIfAbsent(name, first -> new ShardMembers(slot, name));
    }

    /** @param shared applies the cluster's membership and key changes */
    void shapedBy(ClusterWatch shared) {
        watch = Optional.of(shared);
    }

    /** Returns the observer of membership and key changes. */
    NodeWatch nodes() {
        return watch.<NodeWatch>map(shared -> shared).orElse(NodeWatch.NONE);
    }

    @Override
    public Roster roster() {
        return watch.orElseThrow(() -> new IllegalStateException("all voters run in this process"))
                .nodes();
    }

    static ByteString question(String topic, byte[] question) {
        return ByteString.copyFrom(MARK)
                .concat(ByteString.copyFromUtf8(topic + "\n"))
                .concat(ByteString.copyFrom(question));
    }

    static boolean isOne(ByteString request) {
        return request.startsWith(ByteString.copyFrom(MARK));
    }

    @Override
    public String self() {
        return slot.id();
    }

    @Override
    public Optional<String> leader() {
        return slot.running()
                .flatMap(running ->
                        Optional.ofNullable(running.voter().ledger().getInfo().getLeaderId()))
                .map(RaftPeerId::toString);
    }

    @Override
    public boolean confirmsLead() {
        return lead.confirms();
    }

    @Override
    public byte[] ask(String member, String topic, byte[] question, Duration patience) {
        Voter voter = slot.required().voter();
        if (voter.membership().peers().stream()
                .noneMatch(peer -> peer.getId().toString().equals(member))) {
            throw new LedgerException.Unavailable("There is no node " + member + " any more", null);
        }
        try {
            return voter.lines()
                    .ask(
                            voter.membership().ledgerGroup(),
                            RaftPeerId.valueOf(member),
                            question(topic, question),
                            patience)
                    .toByteArray();
        } catch (IOException e) {
            throw new LedgerException.Unavailable(member + " did not respond: " + e, e);
        }
    }

    @Override
    public void mayLead(boolean can) {
        ready = can;
    }

    /** Sets whether this member has disk space. Without it nothing can be recorded, so another member should lead. */
    void hasRoom(boolean enough) {
        room = enough;
    }

    @Override
    public void reads(int newest) {
        form = newest;
    }

    /** Returns whether every responsive peer can read the format that this member writes. */
    boolean isReadByAll() {
        return slot.running()
                .flatMap(RunningVoter::others)
                .filter(others -> !others.allRead(form))
                .isEmpty();
    }

    /** Returns the other members, oldest record format first; on a tie, standbys come last. */
    List<RaftPeer> oldestFirst() {
        RunningVoter running = slot.required();
        return running.voter().membership().others(slot.id()).stream()
                .sorted(Comparator.comparing(peer -> isStandby(peer.getId().toString())))
                .sorted(Comparator.comparing(peer -> running.others()
                        .map(others -> others.form(peer.getId().toString()))
                        .orElse(0)))
                .toList();
    }

    /** Returns whether a member writes a format this one cannot read, and so would hand leadership back. */
    boolean isNewer(String member) {
        return slot.required()
                .others()
                .filter(others -> others.readsBeyond(member, form))
                .isPresent();
    }

    /** Returns whether a member should lead only when no other can. */
    boolean isStandby(String member) {
        return watch.filter(shared -> shared.nodes().isStandby(member)).isPresent();
    }

    static ByteString formQuestion() {
        return question(FORM, new byte[0]);
    }

    boolean isReady() {
        return ready && mayWrite();
    }

    /** Returns whether this node's engines can write to any ledger. */
    boolean mayWrite() {
        return room && isReadByAll();
    }

    private boolean takesPart(String group) {
        return slot.running()
                .filter(running -> running.voter().takesPart(group))
                .isPresent();
    }

    /** Returns whether a peer has joined the group; false unless it responds promptly. */
    boolean takesPart(String member, RaftGroupId group) {
        try {
            byte[] id = group.getUuid().toString().getBytes(StandardCharsets.US_ASCII);
            return Arrays.equals(YES, ask(member, GROUP, id, SHORTLY));
        } catch (LedgerException away) {
            return false;
        }
    }

    /** Returns whether a peer's engine is ready; false unless it responds promptly. */
    boolean isReady(String member) {
        try {
            return Arrays.equals(YES, ask(member, READY, new byte[0], SHORTLY));
        } catch (LedgerException away) {
            return false;
        }
    }

    @Override
    public void handOver() {
        Voter voter = slot.required().voter();
        for (RaftPeer other : oldestFirst()) {
            if (!isReady(other.getId().toString())) {
                continue;
            }
            if (!voter.ledger().getInfo().isLeader()) {
                return;
            }
            try {
                giveTo(other);
            } catch (IOException e) {
                LOG.info("Could not transfer leadership to {}: {}", other.getId(), e.toString());
            }
        }
    }

    /** Transfers leadership of the main ledger to the peer. */
    void giveTo(RaftPeer other) throws IOException {
        Voter voter = slot.required().voter();
        voter.lines()
                .transfer(voter.membership().ledgerGroup(), RaftPeerId.valueOf(slot.id()), other.getId(), HAND_OVER);
    }

    @Override
    public void answer(String topic, UnaryOperator<byte[]> answerer) {
        answerers.put(topic, answerer);
    }

    /** Handles a request on a separate thread, since the handler may wait for the log. */
    CompletableFuture<ByteString> answered(ByteString request) {
        CompletableFuture<ByteString> answer = new CompletableFuture<>();
        THREADS.execute(() -> {
            try {
                answer.complete(ByteString.copyFrom(
                        answer(request.substring(MARK.length).toByteArray())));
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(new CompletionException(e));
            }
        });
        return answer;
    }

    private byte[] answer(byte[] question) {
        int end = 0;
        while (end < question.length && question[end] != '\n') {
            end++;
        }
        String topic = new String(question, 0, end, StandardCharsets.US_ASCII);
        UnaryOperator<byte[]> answerer = answerers.get(topic);
        if (answerer == null) {
            throw new IllegalStateException("no handler is registered for '" + topic + "' yet");
        }
        return answerer.apply(Arrays.copyOfRange(question, Math.min(end + 1, question.length), question.length));
    }
}
