package org.chancery.console.security;

import com.nulabinc.zxcvbn.Zxcvbn;
import java.util.List;
import java.util.Map;
import org.chancery.console.account.DemoCredentials;
import org.chancery.engine.api.EngineException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.util.function.SingletonSupplier;

/** Checks and hashes new passwords: a minimum length and no guessable ones, but no composition rules. Thread-safe. */
public final class PasswordPolicy {

    private static final int MIN_LENGTH = 12;
    private static final int MAX_LENGTH = 128;

    /** The time of the estimate grows steeply with the length. */
    private static final int ESTIMATED_LENGTH = 40;

    /** At least 100 million guesses. */
    private static final int MIN_SCORE = 3;

    private final PasswordEncoder encoder;
    private final SingletonSupplier<Zxcvbn> estimator = SingletonSupplier.of(() -> new Zxcvbn());

    PasswordPolicy(PasswordEncoder encoder) {
        this.encoder = encoder;
    }

    /**
     * Returns the hash of an acceptable password. Calls run one at a time, because each needs a lot of memory.
     *
     * @throws EngineException.InvalidInput for the field {@code password}
     */
    public synchronized String hash(String password, String username) {
        if (password.length() < MIN_LENGTH || password.length() > MAX_LENGTH) {
            throw new EngineException.InvalidInput(
                    "password", "password.length", Map.of("min", MIN_LENGTH, "max", MAX_LENGTH));
        }
        List<String> context = List.of(username, username.replaceAll("@.*", ""), "chancery", DemoCredentials.PASSWORD);
        String start = password.substring(0, Math.min(password.length(), ESTIMATED_LENGTH));
        if (estimator.obtain().measure(start, context).getScore() < MIN_SCORE) {
            throw new EngineException.InvalidInput("password", "password.guessable", Map.of());
        }
        return encoder.encode(password);
    }
}
