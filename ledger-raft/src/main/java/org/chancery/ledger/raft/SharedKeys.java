package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.GroupCipher.Renewal;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.RenewalBrokenOff;
import org.chancery.ledger.Signing;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.TokenKey;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the keys shared by a group's voters: the log signing keys and the group's data keys. They are copied to local
 * voters that lack them, so a voter that lost its directory gets them back.
 */
final class SharedKeys {

    private static final Logger LOG = LoggerFactory.getLogger(SharedKeys.class);

    private final String origin;
    private final Path data;
    private final Signing signing;
    private final List<VoterSlot> slots;
    private final FurtherLines furtherLines;
    private final Renewals renewals;
    private final Optional<NodeList> cluster;
    private volatile Optional<LogKey> logKey = Optional.empty();
    private volatile boolean withheld;
    private volatile Supplier<LogKey> elsewhere = () -> {
        throw new LedgerException.Unavailable("This node has no key to sign for the log with", null);
    };
    private Optional<TokenKey> token = Optional.empty();
    private volatile GroupKeys groupKeys;
    private volatile Map<String, MemberKey> memberKeys = Map.of();
    private volatile Set<X509Certificate> local = Set.of();

    /** @param cluster all voters, if some run in other processes */
    SharedKeys(QuorumConfig config, Collection<VoterSlot> slots, Optional<NodeList> cluster) {
        this.cluster = cluster;
        this.origin = config.origin();
        this.data = config.data();
        this.signing = config.signing();
        this.renewals = new Renewals(data);
        this.slots = List.copyOf(slots);
        this.furtherLines = new FurtherLines(
                data, origin, this.slots.stream().map(VoterSlot::folder).toList());
        share();
    }

    /** Brings the keys in every local voter's directory up to date. */
    void share() {
        readLogKey();
        memberKeys = readMemberKeys();
        local = memberKeys.values().stream().map(MemberKey::certificate).collect(Collectors.toUnmodifiableSet());
        groupKeys = GroupKeys.share(members(), begun());
    }

    /** Reloads the log signing keys from disk. A cluster node may lack them and fetch them from its peers. */
    void readLogKey() {
        logKey = withheld ? Optional.empty() : opened();
        logKey.ifPresent(key -> VoterFolder.writePublic(
                data.resolve("log.vkey"),
                key.verifierKeys().stream()
                        .map(one -> one.text() + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8)));
    }

    private Optional<LogKey> opened() {
        if (cluster.isEmpty()) {
            return Optional.of(withFurther(shareLogKey()));
        }
        try {
            return missing().isEmpty() ? Optional.of(withFurther(shareLogKey())) : Optional.empty();
        } catch (LedgerException.Unavailable unreadable) {
            LOG.warn("{} Requesting the key from the other nodes", unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** Sets whether the local keys are the ones that the log should sign with. */
    void maySign(boolean can) {
        withheld = !can;
        readLogKey();
    }

    /** Stops signing. */
    void withhold() {
        withheld = true;
        logKey = Optional.empty();
    }

    /** Returns the algorithms whose key file is missing from the first voter. */
    private Set<SignatureAlgorithm> missing() {
        Set<SignatureAlgorithm> lines = EnumSet.of(SignatureAlgorithm.ED25519);
        signing.further().forEach(algorithm -> lines.add(line(algorithm)));
        if (signing.token().isPresent()) {
            lines.remove(SignatureAlgorithm.P256);
        }
        VoterFolder first = slots.getFirst().folder();
        lines.removeIf(line -> Files.exists(first.logKey(new KeyFiles(data, line).current())));
        return lines;
    }

    private Map<String, MemberKey> readMemberKeys() {
        return slots.stream().collect(Collectors.toMap(VoterSlot::id, this::memberKey));
    }

    /** Loads a voter's member key. If the log exists, a missing key was lost, so its replacement is reported. */
    private MemberKey memberKey(VoterSlot slot) {
        boolean lost = begun() && Files.notExists(slot.folder().memberKey());
        if (lost && cluster.isPresent()) {
            throw stranger(slot, "is missing");
        }
        MemberKey key = MemberKey.in(slot.folder().memberKey(), slot.id());
        if (cluster.filter(known -> !known.now().certificates().contains(key.certificate()))
                .isPresent()) {
            throw stranger(slot, "is not the one that the file 'cluster' names");
        }
        if (lost) {
            LOG.warn(
                    "{} had lost its member key and got a new one ({}). If the old one may be compromised,"
                            + " stop the node and run ./chancery rekey --lost {} (OPERATING, renew the group's key).",
                    slot.id(),
                    key.name(),
                    slot.id());
            renewals.add(key.name(), Renewal.Reason.MISSING, List.of(slot.id()));
        }
        return key;
    }

    private static LedgerException.Unavailable stranger(VoterSlot slot, String why) {
        return new LedgerException.Unavailable(
                "The key by which the other nodes know " + slot.id() + " ("
                        + slot.folder().memberKey() + ") " + why
                        + ": they would reject it. Nothing was started; restore the file and its password from a"
                        + " backup of this node",
                null);
    }

    /**
     * Creates a new group key generation, wrapped for every member. The voters must be stopped.
     *
     * @param lost members whose key was lost or compromised; each gets a new one first
     * @return the generation's name
     * @throws LedgerException.Unavailable if no member could still unwrap the earlier generations; nothing was changed
     * @throws RenewalBrokenOff if it failed after that check
     */
    String renew(Set<String> lost) {
        Set<String> known = slots.stream().map(VoterSlot::id).collect(Collectors.toSet());
        if (!known.containsAll(lost) || lost.containsAll(known)) {
            throw new LedgerException.Unavailable(
                    "Of the voters " + new TreeSet<>(known)
                            + " at least one has to keep its key, or existing data could not"
                            + " be decrypted; reported as lost were " + new TreeSet<>(lost) + ". Nothing was changed",
                    null);
        }
        GroupKeys.share(
                members().stream().filter(member -> !lost.contains(member.id())).toList(), true);
        Set<String> replaced = new TreeSet<>();
        try {
            for (VoterSlot slot : slots) {
                if (lost.contains(slot.id())) {
                    replaced.add(slot.id()); // first: the old key may be deleted even if creating the new one fails
                    MemberKey.replace(slot.folder().memberKey(), slot.id());
                }
            }
            memberKeys = readMemberKeys();
            groupKeys = GroupKeys.renew(members());
        } catch (RuntimeException e) {
            throw new RenewalBrokenOff(replaced, e);
        }
        String generation = groupKeys.names().getLast();
        renewals.add(generation, lost.isEmpty() ? Renewal.Reason.ROUTINE : Renewal.Reason.LOST, lost);
        return generation;
    }

    /** Returns the log signing keys; empty on a cluster node that has yet to fetch them. */
    Optional<LogKey> logKey() {
        return logKey;
    }

    /** @throws LedgerException.Unavailable if this node has yet to get the key */
    LogKey signing() {
        return logKey.orElseGet(elsewhere);
    }

    /** @param source called on the signing thread if the log key is missing locally */
    void elsewhere(Supplier<LogKey> source) {
        elsewhere = source;
    }

    /** Returns the Ed25519 public key, even if the private key is missing. */
    VerifierKey verifierKey() {
        return logKey.map(LogKey::verifierKey)
                .orElseGet(() -> KeyFiles.main(data).present());
    }

    GroupCipher cipher() {
        return new SealedParts(() -> groupKeys, renewals::all);
    }

    /** Returns the voter's mutual TLS parameters. */
    Parameters tls(String voter) {
        return MemberTls.parameters(
                memberKeys.get(voter), () -> cluster.map(NodeList::members).orElseGet(() -> local));
    }

    MemberKey memberKey(String voter) {
        return memberKeys.get(voter);
    }

    /** Activates a group key generation received through the log. */
    synchronized void adopt(String voter, GroupKeys.Offer offer) {
        groupKeys = groupKeys.adopt(member(voter), offer);
    }

    /** All generations, wrapped for a node that joins. */
    byte[] groupKeysFor(String member, X509Certificate certificate) {
        return groupKeys.fileFor(member, certificate);
    }

    private GroupKeys.Member member(String voter) {
        return members().stream()
                .filter(one -> one.id().equals(voter))
                .findFirst()
                .orElseThrow();
    }

    /** Returns whether the group has a log, after which its keys are never regenerated. */
    private boolean begun() {
        return slots.stream().anyMatch(slot -> slot.folder().hasStore());
    }

    private LogKey shareLogKey() {
        String file = KeyFiles.main(data).current();
        Optional<VoterSlot> found = slots.stream()
                .filter(slot -> Files.exists(slot.folder().logKey(file)))
                .findFirst();
        if (found.isEmpty() && begun()) {
            throw new LedgerException.Unavailable(
                    "The log has entries, but its signing key is in no voter's directory (keys/" + file + " in " + data
                            + "/voter-*). A new key would make it a different log, unrelated to existing receipts. Nothing was"
                            + " changed: put keys/" + file + " and its password back from a backup of any voter, then"
                            + " start again. If no copy is left: ./chancery keys lost (OPERATING, keys).",
                    null);
        }
        LogKey key = LogKey.open(found.orElse(slots.getFirst()).folder().logKey(file), origin);
        slots.stream()
                .map(slot -> slot.folder().logKey(file))
                .filter(Files::notExists)
                .forEach(key::copyTo);
        return key;
    }

    private LogKey withFurther(LogKey main) {
        LogKey all = main;
        if (signing.token().isPresent()) {
            all = all.and(token(signing.token().get()));
        } else if (signing.further().contains(Signing.Algorithm.P256)) {
            all = all.and(furtherLines.inFiles(SignatureAlgorithm.P256, begun()));
        }
        return signing.further().contains(Signing.Algorithm.SM2)
                ? all.and(furtherLines.inFiles(SignatureAlgorithm.SM2, begun()))
                : all;
    }

    /** Opens the token once for all voters and restarts, to minimise PIN attempts. */
    private TokenKey token(Signing.Token place) {
        token = Optional.of(token.orElseGet(() -> TokenKey.open(place, origin)));
        furtherLines.inToken(token.get(), place, begun());
        return token.get();
    }

    static SignatureAlgorithm line(Signing.Algorithm algorithm) {
        return algorithm == Signing.Algorithm.SM2 ? SignatureAlgorithm.SM2 : SignatureAlgorithm.P256;
    }

    private List<GroupKeys.Member> members() {
        return slots.stream()
                .map(slot -> new GroupKeys.Member(slot.id(), slot.folder(), memberKeys.get(slot.id())))
                .toList();
    }
}
