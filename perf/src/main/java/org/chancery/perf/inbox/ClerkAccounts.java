package org.chancery.perf.inbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.chancery.engine.json.JsonCodec;

/** Writes the twenty clerks' accounts, as an operator would. They are valid only in demo mode. */
final class ClerkAccounts {

    static final String PASSWORD = "chancery-bench";

    private static final int KIBIBYTES = 16_384;
    private static final int PASSES = 2;

    private ClerkAccounts() {}

    static void write(Path data) throws IOException {
        String hash = hash();
        List<Map<String, Object>> accounts = IntStream.range(0, PermitServiceFixture.CLERKS)
                .mapToObj(PermitServiceFixture::clerk)
                .map(name -> Map.of(
                        "username",
                        name,
                        "passwordHash",
                        hash,
                        "personId",
                        name,
                        "names",
                        Map.of("en", name),
                        "organisation",
                        "amr",
                        "roles",
                        List.of("CLERK"),
                        "groups",
                        List.of("amr"),
                        "demo",
                        true))
                .toList();
        Files.writeString(data.resolve("accounts.json"), JsonCodec.write(accounts));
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
