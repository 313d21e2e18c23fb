package org.chancery.twin.rdf;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.sparql.expr.Expr;
import org.apache.jena.sparql.expr.ExprEvalException;
import org.apache.jena.sparql.expr.ExprFunctionN;
import org.apache.jena.sparql.expr.ExprList;
import org.apache.jena.sparql.expr.NodeValue;
import org.apache.jena.sparql.expr.nodevalue.NodeValueOps;
import org.chancery.twin.ngsi.Regex;

/**
 * Implements {@code REGEX} and {@code REPLACE} (SPARQL 1.1, 17.4.3.14 and 15) with RE2. Jena's versions backtrack and
 * cannot be cancelled.
 */
final class Matching extends ExprFunctionN {

    private final boolean replaces;
    private final Budget budget;

    /** The source of the cached {@link #pattern}, which is usually the same for every row. */
    private List<String> source = List.of();

    private Pattern pattern;

    Matching(boolean replaces, ExprList arguments, Budget budget) {
        super(replaces ? "replace" : "regex", arguments);
        this.replaces = replaces;
        this.budget = budget;
    }

    @Override
    public NodeValue eval(List<NodeValue> arguments) {
        List<String> texts = arguments.stream()
                .map(it -> NodeValueOps.checkAndGetStringLiteral("a match", it).getLiteralLexicalForm())
                .toList();
        int flags = replaces ? 3 : 2;
        List<String> wanted = List.of(texts.get(1), texts.size() > flags ? texts.get(flags) : "");
        if (!wanted.equals(source)) {
            pattern = compiled(wanted.getFirst(), wanted.getLast());
            source = wanted;
        }
        Matcher matcher = pattern.matcher(texts.getFirst());
        if (!replaces) {
            return NodeValue.booleanReturn(matcher.find());
        }
        Node given = arguments.getFirst().asNode();
        return NodeValue.makeNode(NodeFactory.createLiteral(
                replaced(matcher, texts.get(2)), given.getLiteralLanguage(), given.getLiteralDatatype()));
    }

    private static Pattern compiled(String written, String flags) {
        if (!flags.matches("[smixq]*")) {
            throw new ExprEvalException("the flags are s, m, i, x and q");
        }
        String text = flags.contains("q")
                ? Pattern.quote(written)
                : flags.contains("x") ? written.replaceAll("\\s", "") : written;
        String modes = flags.replaceAll("[xq]", "");
        try {
            return Regex.bounded(modes.isEmpty() ? text : "(?" + modes + ")" + text)
                    .orElseThrow(() -> new Budget.Exceeded(Regex.TOO_COMPLEX));
        } catch (PatternSyntaxException e) {
            throw new Budget.Exceeded("Invalid RE2 regular expression: " + e.getDescription() + ".");
        }
    }

    /** Replaces all matches. As in Jena, an empty match counts only if it is the first match. */
    private String replaced(Matcher matcher, String replacement) {
        long groups = replacement.chars().filter(it -> it == '$').count();
        StringBuilder made = new StringBuilder();
        try {
            for (boolean first = true; matcher.find(); first = false) {
                budget.goOn();
                if (first || matcher.end() > matcher.start()) {
                    Budget.text(made.length() + replacement.length() + groups * (matcher.end() - matcher.start()));
                    matcher.appendReplacement(made, replacement);
                }
            }
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new ExprEvalException("the replacement refers to an unknown group");
        }
        return matcher.appendTail(made).toString();
    }

    @Override
    public Expr copy(ExprList arguments) {
        return new Matching(replaces, arguments, budget);
    }
}
