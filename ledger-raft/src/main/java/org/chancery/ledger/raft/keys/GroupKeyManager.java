package org.chancery.ledger.raft.keys;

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
import org.chancery.ledger.GroupCipher.Rotation;
import org.chancery.ledger.IncompleteKeyRotationException;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.Pkcs11SigningKey;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.transport.MemberTls;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the keys shared by a group's voters: the log signing keys and the group's data keys. They are copied to local
 * voters that lack them, so a voter that lost its directory gets them back.
 */
public final class GroupKeyManager {

    private static final Logger LOG = LoggerFactory.getLogger(GroupKeyManager.class);

    private final String origin;
    private final Path data;
    private final SigningConfig signing;
    private final List<VoterSlot> slots;
    private final AdditionalSigningKeys additionalKeys;
    private final KeyRotationFile rotations;
    private final Optional<ClusterNodeRegistry> cluster;
    private volatile Optional<LogSigningKeys> logKey = Optional.empty();
    private volatile boolean signingDisabled;
    private volatile Supplier<LogSigningKeys> remoteKeySource = () -> {
        throw new LedgerException.Unavailable("This node has no key to sign for the log with");
    };
    private Optional<Pkcs11SigningKey> token = Optional.empty();
    private volatile GroupKeyRing groupKeys;
    private volatile Map<String, MemberKey> memberKeys = Map.of();
    private volatile Set<X509Certificate> localCertificates = Set.of();

    /** @param cluster all voters, if some run in other processes */
    public GroupKeyManager(
            LedgerNodeConfig config, Collection<VoterSlot> slots, Optional<ClusterNodeRegistry> cluster) {
        this.cluster = cluster;
        this.origin = config.origin();
        this.data = config.data();
        this.signing = config.signing();
        this.rotations = new KeyRotationFile(data);
        this.slots = List.copyOf(slots);
        this.additionalKeys = new AdditionalSigningKeys(
                data, origin, this.slots.stream().map(VoterSlot::directory).toList());
        distribute();
    }

    /** Brings the keys in every local voter's directory up to date. */
    public void distribute() {
        readLogKey();
        memberKeys = readMemberKeys();
        localCertificates =
                memberKeys.values().stream().map(MemberKey::certificate).collect(Collectors.toUnmodifiableSet());
        groupKeys = GroupKeyRing.distribute(members(), hasLog());
    }

    /** Reloads the log signing keys from disk. A cluster node may lack them and fetch them from its peers. */
    void readLogKey() {
        logKey = signingDisabled ? Optional.empty() : openLogKey();
        logKey.ifPresent(key -> DataFiles.writePublic(
                data.resolve("log.vkey"),
                key.verifierKeys().stream()
                        .map(one -> one.text() + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8)));
    }

    private Optional<LogSigningKeys> openLogKey() {
        if (cluster.isEmpty()) {
            return Optional.of(withAdditionalKeys(distributeLogKey()));
        }
        try {
            return missingAlgorithms().isEmpty()
                    ? Optional.of(withAdditionalKeys(distributeLogKey()))
                    : Optional.empty();
        } catch (LedgerException.Unavailable unreadable) {
            LOG.warn("{} Requesting the key from the other nodes", unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** Sets whether the local keys are the ones that the log should sign with. */
    void setSigningEnabled(boolean enabled) {
        signingDisabled = !enabled;
        readLogKey();
    }

    /** Stops signing. */
    void disableSigning() {
        signingDisabled = true;
        logKey = Optional.empty();
    }

    /** Returns the algorithms whose key file is missing from the first voter. */
    private Set<SignatureAlgorithm> missingAlgorithms() {
        Set<SignatureAlgorithm> algorithms = EnumSet.of(SignatureAlgorithm.ED25519);
        signing.additional().forEach(algorithm -> algorithms.add(toSignatureAlgorithm(algorithm)));
        if (signing.token().isPresent()) {
            algorithms.remove(SignatureAlgorithm.P256);
        }
        VoterDirectory first = slots.getFirst().directory();
        algorithms.removeIf(candidate -> Files.exists(first.logKey(new LogKeyFiles(data, candidate).current())));
        return algorithms;
    }

    private Map<String, MemberKey> readMemberKeys() {
        return slots.stream().collect(Collectors.toMap(VoterSlot::id, this::memberKey));
    }

    /** Loads a voter's member key. If the log exists, a missing key was lost, so its replacement is reported. */
    private MemberKey memberKey(VoterSlot slot) {
        boolean lost = hasLog() && Files.notExists(slot.directory().memberKey());
        if (lost && cluster.isPresent()) {
            throw unknownMemberKey(slot, "is missing");
        }
        MemberKey key = MemberKey.loadOrCreate(slot.directory().memberKey(), slot.id());
        if (cluster.filter(known -> !known.current().certificates().contains(key.certificate()))
                .isPresent()) {
            throw unknownMemberKey(slot, "is not the one that the file 'cluster' names");
        }
        if (lost) {
            LOG.warn(
                    "{} had lost its member key and got a new one ({}). If the old one may be compromised,"
                            + " stop the node and run ./chancery rekey --lost {} (docs/how-to/renew-the-group-key.md).",
                    slot.id(),
                    key.name(),
                    slot.id());
            rotations.add(key.name(), Rotation.Reason.MISSING, List.of(slot.id()));
        }
        return key;
    }

    private static LedgerException.Unavailable unknownMemberKey(VoterSlot slot, String problem) {
        return new LedgerException.Unavailable("The key by which the other nodes know " + slot.id() + " ("
                + slot.directory().memberKey() + ") " + problem
                + ": they would reject it. Nothing was started; restore the file and its password from a"
                + " backup of this node");
    }

    /**
     * Creates a new group key generation, wrapped for every member. The voters must be stopped.
     *
     * @param lost members whose key was lost or compromised; each gets a new one first
     * @return the generation's name
     * @throws LedgerException.Unavailable if no member could still unwrap the earlier generations; nothing was changed
     * @throws IncompleteKeyRotationException if it failed after that check
     */
    public String rotateGroupKey(Set<String> lost) {
        Set<String> known = slots.stream().map(VoterSlot::id).collect(Collectors.toSet());
        if (!known.containsAll(lost) || lost.containsAll(known)) {
            throw new LedgerException.Unavailable("Of the voters " + new TreeSet<>(known)
                    + " at least one has to keep its key, or existing data could not"
                    + " be decrypted; reported as lost were " + new TreeSet<>(lost) + ". Nothing was changed");
        }
        GroupKeyRing.distribute(
                members().stream().filter(member -> !lost.contains(member.id())).toList(), true);
        Set<String> replaced = new TreeSet<>();
        try {
            for (VoterSlot slot : slots) {
                if (lost.contains(slot.id())) {
                    replaced.add(slot.id()); // first: the old key may be deleted even if creating the new one fails
                    MemberKey.replace(slot.directory().memberKey(), slot.id());
                }
            }
            memberKeys = readMemberKeys();
            groupKeys = GroupKeyRing.rotate(members());
        } catch (RuntimeException e) {
            throw new IncompleteKeyRotationException(replaced, e);
        }
        String generation = groupKeys.names().getLast();
        rotations.add(generation, lost.isEmpty() ? Rotation.Reason.ROUTINE : Rotation.Reason.LOST, lost);
        return generation;
    }

    /** Returns the log signing keys; empty on a cluster node that has yet to fetch them. */
    public Optional<LogSigningKeys> logKey() {
        return logKey;
    }

    /** @throws LedgerException.Unavailable if this node has yet to get the key */
    public LogSigningKeys requireLogKey() {
        return logKey.orElseGet(remoteKeySource);
    }

    /** @param source called on the signing thread if the log key is missing locally */
    void setRemoteKeySource(Supplier<LogSigningKeys> source) {
        remoteKeySource = source;
    }

    /** Returns the Ed25519 public key, even if the private key is missing. */
    public VerifierKey verifierKey() {
        return logKey.map(LogSigningKeys::verifierKey)
                .orElseGet(() -> LogKeyFiles.main(data).currentKey());
    }

    /** Returns a cipher that always uses the current group keys. */
    public GroupCipher cipher() {
        return new AesGcmGroupCipher(() -> groupKeys, rotations::all);
    }

    /** Returns the voter's mutual TLS parameters. */
    public Parameters tls(String voter) {
        return MemberTls.parameters(
                memberKeys.get(voter),
                () -> cluster.map(ClusterNodeRegistry::trustedCertificates).orElseGet(() -> localCertificates));
    }

    /** Returns the key of a local voter. */
    public MemberKey memberKey(String voter) {
        return memberKeys.get(voter);
    }

    /** Activates a group key generation received through the log. */
    public synchronized void installGroupKey(
            String voter, GroupKeyRing.WrappedGeneration generation, Map<String, X509Certificate> recipients) {
        groupKeys = groupKeys.install(member(voter), generation, recipients);
    }

    /** All generations, wrapped for a node that joins. */
    public byte[] groupKeysFor(String member, X509Certificate certificate) {
        return groupKeys.fileFor(member, certificate);
    }

    private GroupKeyRing.Member member(String voter) {
        return members().stream()
                .filter(one -> one.id().equals(voter))
                .findFirst()
                .orElseThrow();
    }

    /** Returns whether the group has a log, after which its keys are never regenerated. */
    private boolean hasLog() {
        return slots.stream().anyMatch(slot -> slot.directory().hasStore());
    }

    private LogSigningKeys distributeLogKey() {
        String file = LogKeyFiles.main(data).current();
        Optional<VoterSlot> found = slots.stream()
                .filter(slot -> Files.exists(slot.directory().logKey(file)))
                .findFirst();
        if (found.isEmpty() && hasLog()) {
            throw new LedgerException.Unavailable(
                    "The log has entries, but its signing key is in no voter's directory (keys/" + file + " in " + data
                            + "/voter-*). A new key would make it a different log, unrelated to existing receipts. Nothing was"
                            + " changed: put keys/" + file + " and its password back from a backup of any voter, then"
                            + " start again. If no copy is left: ./chancery keys lost (docs/how-to/manage-keys.md).");
        }
        LogSigningKeys key =
                LogSigningKeys.open(found.orElse(slots.getFirst()).directory().logKey(file), origin);
        slots.stream()
                .map(slot -> slot.directory().logKey(file))
                .filter(Files::notExists)
                .forEach(key::copyTo);
        return key;
    }

    private LogSigningKeys withAdditionalKeys(LogSigningKeys primary) {
        LogSigningKeys all = primary;
        if (signing.token().isPresent()) {
            all = all.withKey(openToken(signing.token().get()));
        } else if (signing.additional().contains(SigningConfig.Algorithm.P256)) {
            all = all.withKey(additionalKeys.openFileKey(SignatureAlgorithm.P256, hasLog()));
        }
        return signing.additional().contains(SigningConfig.Algorithm.SM2)
                ? all.withKey(additionalKeys.openFileKey(SignatureAlgorithm.SM2, hasLog()))
                : all;
    }

    /** Opens the token once for all voters and restarts, to minimise PIN attempts. */
    private Pkcs11SigningKey openToken(SigningConfig.Token tokenConfig) {
        token = Optional.of(token.orElseGet(() -> Pkcs11SigningKey.open(tokenConfig, origin)));
        additionalKeys.registerTokenKey(token.get(), tokenConfig, hasLog());
        return token.get();
    }

    public static SignatureAlgorithm toSignatureAlgorithm(SigningConfig.Algorithm algorithm) {
        return algorithm == SigningConfig.Algorithm.SM2 ? SignatureAlgorithm.SM2 : SignatureAlgorithm.P256;
    }

    private List<GroupKeyRing.Member> members() {
        return slots.stream()
                .map(slot -> new GroupKeyRing.Member(slot.id(), slot.directory(), memberKeys.get(slot.id())))
                .toList();
    }
}
