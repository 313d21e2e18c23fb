package org.chancery.engine.model;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.operaton.bpm.impl.juel.AstBinary;
import org.operaton.bpm.impl.juel.AstBoolean;
import org.operaton.bpm.impl.juel.AstChoice;
import org.operaton.bpm.impl.juel.AstComposite;
import org.operaton.bpm.impl.juel.AstEval;
import org.operaton.bpm.impl.juel.AstIdentifier;
import org.operaton.bpm.impl.juel.AstNested;
import org.operaton.bpm.impl.juel.AstNull;
import org.operaton.bpm.impl.juel.AstNumber;
import org.operaton.bpm.impl.juel.AstString;
import org.operaton.bpm.impl.juel.AstText;
import org.operaton.bpm.impl.juel.AstUnary;
import org.operaton.bpm.impl.juel.Builder;
import org.operaton.bpm.impl.juel.Node;
import org.operaton.bpm.impl.juel.TreeBuilderException;

/**
 * Restricts JUEL ({@code ${…}}) in models to variables, literals and operators. It uses an allowlist, so unforeseen
 * constructs are rejected too.
 */
public final class JuelValidator {

    /** Names that Operaton resolves to its own objects instead of variables. */
    private static final Set<String> ENGINE_OBJECTS =
            Set.of("execution", "task", "caseExecution", "externalTask", "authenticatedUserId");

    private static final Set<Class<?>> ALLOWED_NODES = Set.of(
            AstEval.class,
            AstComposite.class,
            AstText.class,
            AstNested.class,
            AstBinary.class,
            AstUnary.class,
            AstChoice.class,
            AstNumber.class,
            AstString.class,
            AstBoolean.class,
            AstNull.class);

    /** Limits on length and nesting, which prevent a stack overflow in the engine's parser. */
    static final int MAX_LENGTH = 1_000;

    static final int MAX_DEPTH = 30;

    private static final int EXCERPT_LENGTH = 40;
    private static final Pattern CODE = Pattern.compile("[$#]\\{");
    private static final String OPENING = "([{";
    private static final String CLOSING = ")]}";

    private JuelValidator() {}

    /** Returns whether the expressions in the text exceed the length or nesting limit. */
    static boolean isTooLong(String text) {
        Matcher code = CODE.matcher(text);
        if (!code.find()) {
            return false;
        }
        return isTooDeep(text, code.start()) || Math.max(code.end(), text.lastIndexOf('}')) - code.start() > MAX_LENGTH;
    }

    /** Returns whether bracket nesting exceeds the limit. */
    static boolean isTooDeep(String text, int from) {
        int depth = 0;
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (OPENING.indexOf(c) >= 0) {
                depth++;
            } else if (CLOSING.indexOf(c) >= 0) {
                depth = Math.max(0, depth - 1);
            }
            if (depth > MAX_DEPTH) {
                return true;
            }
        }
        return false;
    }

    /**
     * @param text text that Operaton may evaluate; plain text is also an expression
     * @return the forbidden part, or empty if there is none
     */
    public static Optional<String> findForbidden(String text) {
        if (!CODE.matcher(text).find()) {
            return Optional.empty();
        }
        if (isTooLong(text)) {
            return Optional.of(text.substring(0, Math.min(text.length(), EXCERPT_LENGTH)) + "…");
        }
        try {
            return findForbidden(
                    new Builder(Builder.Feature.METHOD_INVOCATIONS).build(text).getRoot());
        } catch (TreeBuilderException | IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> findForbidden(Node node) {
        boolean allowed = node instanceof AstIdentifier identifier
                ? !ENGINE_OBJECTS.contains(identifier.getName())
                : ALLOWED_NODES.contains(node.getClass());
        if (!allowed) {
            return Optional.of(node.toString());
        }
        for (int i = 0; i < node.getCardinality(); i++) {
            Optional<String> inner = findForbidden(node.getChild(i));
            if (inner.isPresent()) {
                return inner;
            }
        }
        return Optional.empty();
    }
}
