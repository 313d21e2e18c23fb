package org.chancery.perf.inbox;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;

/** Creates the twenty clerks' accounts. */
final class ClerkAccounts {

    static final String PASSWORD = "chancery-bench";

    private static final int KIBIBYTES = 16_384;
    private static final int PASSES = 2;

    private ClerkAccounts() {}

    static void provision(AccountService accounts) {
        String hash = hash();
        accounts.provision(IntStream.range(0, PermitServiceFixture.CLERKS)
                .mapToObj(PermitServiceFixture::clerk)
                .map(name -> UserAccount.of(
                        new Actor(name, "amr", Set.of(Actor.Role.CLERK), Set.of("amr")),
                        name,
                        Map.of("en", name),
                        hash))
                .toList());
    }

    private static String hash() {
        byte[] salt = new byte[16];
        new SecureRandom().nextBytes(salt);
        Argon2BytesGenerator argon = new Argon2BytesGenerator();
        argon.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withSalt(salt)
                .withMemoryAsKB(KIBIBYTES)
                .withIterations(PASSES)
                .build());
        byte[] hash = new byte[32];
        argon.generateBytes(PASSWORD.getBytes(StandardCharsets.UTF_8), hash);
        Base64.Encoder text = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=" + KIBIBYTES + ",t=" + PASSES + ",p=1$" + text.encodeToString(salt) + "$"
                + text.encodeToString(hash);
    }
}
