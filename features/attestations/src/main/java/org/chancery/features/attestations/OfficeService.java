package org.chancery.features.attestations;

import static org.chancery.engine.api.Permission.Check.NODE;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.api.Permission;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.TimeStampAuthority;
import org.chancery.features.attestations.token.BbsSigner;
import org.chancery.features.attestations.token.EncryptedTokens;
import org.chancery.features.attestations.token.Jwt;

/** Holds this node's keys for credentials and seals. Until it is configured, nothing is signed. Thread-safe. */
public interface OfficeService {

    @Permission(NODE)
    void configure(Settings settings);

    /** @throws EngineException.NotCurrent before {@link #configure} */
    @Permission(NODE)
    Office office();

    /**
     * @param url supplies the deployment's public address, without a slash at its end
     * @param seals empty for the {@link BuiltInSeals}
     * @param timeStamps empty for the node's own clock
     */
    record Settings(Supplier<String> url, Optional<SealStore> seals, Optional<TimeStampAuthority> timeStamps) {

        public static Settings builtIn(String url) {
            return new Settings(() -> url, Optional.empty(), Optional.empty());
        }
    }

    /**
     * @param url the issuer of its credentials
     * @param ownTime whether it is its own time stamp authority
     */
    record Office(
            String url,
            SealStore seals,
            TimeStampAuthority timeStamps,
            boolean ownTime,
            BbsSigner bbs,
            EncryptedTokens tokens,
            InstantSource clock) {

        public Seal issuerKey() {
            return seals.require(SealStore.ISSUER);
        }

        /** Returns the JWKs of its present and earlier keys. */
        public List<Map<String, Object>> publicKeys() {
            return seals.issuerKeys().stream()
                    .map(seal -> Jwt.publicKey(seal).toJSONObject())
                    .toList();
        }
    }
}
