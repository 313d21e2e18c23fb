package org.chancery.features.attestations.engine;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.pki.BuiltInSeals;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.TimeStampAuthority;
import org.chancery.features.attestations.token.BbsSigner;
import org.chancery.features.attestations.token.EncryptedTokens;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;

/** Derives whatever is not configured from one secret in the subject key store, which all nodes share. On a shared ledger, it uses the organisation's own secret. */
final class DefaultOfficeService implements OfficeService {

    /** The secret's id. It also encrypts documents that are about nobody. */
    static final String SECRET = "attestations";

    private final SubjectKeyStore keys;
    private final Ledger ledger;
    private final Clock clock;
    private volatile Settings settings;
    private volatile Office office;
    private volatile boolean hasOwnSecret;

    DefaultOfficeService(SubjectKeyStore keys, Ledger ledger, Clock clock) {
        this.ledger = ledger;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    public synchronized void configure(Settings changed) {
        settings = changed;
        office = null;
    }

    @Override
    public Office office() {
        if (settings == null) {
            throw new EngineException.NotCurrent(null);
        }
        Office known = office;
        return known != null
                        && known.url().equals(settings.url().get())
                        && hasOwnSecret == ledger.memberScope().isShared()
                ? known
                : create();
    }

    private synchronized Office create() {
        byte[] shared = new CaseKeyProvider(keys).getOrCreate(List.of(SECRET)).get(SECRET);
        Optional<byte[]> own = ledger.memberSecret().map(key -> Sha256.hmac(key, SECRET));
        byte[] secret = own.orElse(shared);
        SealStore seals = settings.seals().orElseGet(() -> new BuiltInSeals(Sha256.hmac(secret, "seals")));
        office = new Office(
                settings.url().get(),
                seals,
                settings.timeStamps().orElseGet(() -> TimeStampAuthority.builtIn(seals, clock)),
                settings.timeStamps().isEmpty(),
                new BbsSigner(Sha256.hmac(secret, "bbs")),
                new EncryptedTokens(Sha256.hmac(secret, "tokens"), clock),
                clock);
        hasOwnSecret = own.isPresent();
        return office;
    }
}
