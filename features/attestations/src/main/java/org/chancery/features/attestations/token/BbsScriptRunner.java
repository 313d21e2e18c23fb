package org.chancery.features.attestations.token;

import java.io.IOException;
import java.util.function.BinaryOperator;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;

/**
 * Runs a function of the BBS library with arguments in JSON, and returns its result in hex. {@link BbsSigner} loads this
 * class together with GraalJS, so it may use nothing else outside the JDK. Not thread-safe.
 */
public final class BbsScriptRunner implements BinaryOperator<String> {

    private final Value library;

    public BbsScriptRunner() throws IOException {
        Context context = Context.newBuilder("js")
                .option("engine.WarnInterpreterOnly", "false")
                .allowExperimentalOptions(true)
                .option("js.text-encoding", "true")
                .build();
        context.eval(Source.newBuilder("js", BbsScriptRunner.class.getResource("bbs-signer.js"))
                .build());
        library = context.getBindings("js").getMember("bbs");
    }

    /** @throws IllegalArgumentException if the library reports an error */
    @Override
    public String apply(String function, String arguments) {
        // The interpreter settles all promises before it returns.
        Value outcome = library.invokeMember("call", function, arguments);
        if (!outcome.hasMember("result")) {
            throw new IllegalArgumentException("BBS failed: " + outcome.getMember("error"));
        }
        return outcome.getMember("result").asString();
    }
}
