package org.chancery.audit.witness;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.SiblingLogs;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.CosignatureCollector;
import org.chancery.ledger.witness.RemoteWitnessClient;
import org.chancery.ledger.witness.Witness;
import org.chancery.ledger.witness.WitnessExtension;

/** Makes witnesses issue conformance statements and case certificates. */
public final class ConformanceWitnessExtension implements WitnessExtension {

    /** Directory for the case certificates of remote witnesses. */
    private static final String REMOTE_CERTIFICATES = "other-certificates";

    @Override
    public String keyRole() {
        return ConformanceWitness.CONFORMANCE_ROLE;
    }

    @Override
    public String policyFile() {
        return "certification.policy";
    }

    @Override
    public String initialPolicy(String origin, List<VerifierKey> keys, int required) {
        return CertificationPolicyFile.initialText(origin, keys, required);
    }

    @Override
    public Attestor createAttestor(Witness witness, FileSigningKey key, DiskIo disk, Clock clock) {
        return new ConformanceWitness(witness, key, disk, clock);
    }

    @Override
    public CosignatureCollector createCollector(LogSetup setup) {
        String origin = setup.mainOrigin();
        String log = setup.shard().map(name -> SiblingLogs.of(origin, name)).orElse(origin);
        Path policy = setup.data().resolve(policyFile());
        Path certificateDirectory = setup.data()
                .resolve(REMOTE_CERTIFICATES)
                .resolve(setup.shard().map("shards/"::concat).orElse(""));
        List<RemoteWitnessClient> remote = setup.clients().stream()
                .filter(RemoteWitnessClient.class::isInstance)
                .map(RemoteWitnessClient.class::cast)
                .toList();
        return new ConformanceCollector(
                log,
                setup.clients(),
                setup.unavailable(),
                conformanceKeys -> CertificationPolicyFile.open(policy, origin, conformanceKeys, setup.complete())
                        .forLog(log),
                remote.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new RemoteConformancePoller(
                                log, remote, policy, certificateDirectory, RemoteConformancePoller.POLL_INTERVAL)),
                setup.interval());
    }
}
