package org.chancery.features.city.twin.rdf;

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
import org.chancery.features.city.twin.ngsi.BoundedRegex;

/**
 * Implements {@code REGEX} and {@code REPLACE} (SPARQL 1.1, 17.4.3.14 and 15) with RE2. Jena's versions backtrack and
 * cannot be cancelled.
 */
final class SparqlRegexFunction extends ExprFunctionN {

    private final boolean replaces;
    private final SparqlQueryBudget budget;

    /** The source of the cached {@link #pattern}, which is usually the same for every row. */
    private List<String> source = List.of();

    private Pattern pattern;

    SparqlRegexFunction(boolean replaces, ExprList arguments, SparqlQueryBudget budget) {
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
        List<String> requested = List.of(texts.get(1), texts.size() > flags ? texts.get(flags) : "");
        if (!requested.equals(source)) {
            pattern = compile(requested.getFirst(), requested.getLast());
            source = requested;
        }
        Matcher matcher = pattern.matcher(texts.getFirst());
        if (!replaces) {
            return NodeValue.booleanReturn(matcher.find());
        }
        Node given = arguments.getFirst().asNode();
        return NodeValue.makeNode(NodeFactory.createLiteral(
                replaceAll(matcher, texts.get(2)), given.getLiteralLanguage(), given.getLiteralDatatype()));
    }

    private static Pattern compile(String regex, String flags) {
        if (!flags.matches("[smixq]*")) {
            throw new ExprEvalException("the flags are s, m, i, x and q");
        }
        String text =
                flags.contains("q") ? Pattern.quote(regex) : flags.contains("x") ? regex.replaceAll("\\s", "") : regex;
        String modes = flags.replaceAll("[xq]", "");
        try {
            return BoundedRegex.compile(modes.isEmpty() ? text : "(?" + modes + ")" + text)
                    .orElseThrow(() -> new SparqlQueryBudget.ExceededException(BoundedRegex.TOO_COMPLEX));
        } catch (PatternSyntaxException e) {
            throw new SparqlQueryBudget.ExceededException(
                    "Invalid RE2 regular expression: " + e.getDescription() + ".");
        }
    }

    /** Replaces all matches. As in Jena, an empty match counts only if it is the first match. */
    private String replaceAll(Matcher matcher, String replacement) {
        long groups = replacement.chars().filter(it -> it == '$').count();
        StringBuilder result = new StringBuilder();
        try {
            for (boolean first = true; matcher.find(); first = false) {
                budget.checkTimeout();
                if (first || matcher.end() > matcher.start()) {
                    SparqlQueryBudget.checkStringLength(
                            result.length() + replacement.length() + groups * (matcher.end() - matcher.start()));
                    matcher.appendReplacement(result, replacement);
                }
            }
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new ExprEvalException("the replacement refers to an unknown group");
        }
        return matcher.appendTail(result).toString();
    }

    @Override
    public Expr copy(ExprList arguments) {
        return new SparqlRegexFunction(replaces, arguments, budget);
    }
}
