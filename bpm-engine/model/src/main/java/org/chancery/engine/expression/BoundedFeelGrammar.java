package org.chancery.engine.expression;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.Lexer;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.atn.ATNConfig;
import org.antlr.v4.runtime.atn.ATNConfigSet;
import org.antlr.v4.runtime.atn.ParserATNSimulator;
import org.antlr.v4.runtime.atn.PredictionContextCache;
import org.antlr.v4.runtime.dfa.DFA;
import org.antlr.v4.runtime.misc.Interval;
import org.kie.dmn.feel.parser.feel11.FEEL_1_1Lexer;
import org.kie.dmn.feel.parser.feel11.FEEL_1_1Parser;
import org.kie.dmn.feel.parser.feel11.ParserHelper;
import org.kie.dmn.feel.util.StringEvalHelper;

/**
 * The library's grammar for one text, with limits on look-ahead and depth. It counts steps instead of time, so every
 * node gets the same result. It also accepts Camunda's names in backticks.
 */
final class BoundedFeelGrammar extends FEEL_1_1Parser {

    private static final int MAX_STEPS = 500_000;
    private static final int STEPS_PER_TOKEN = 20;
    private static final int MAX_RULE_DEPTH = 600;
    private static final int MAX_NAME_TOKENS = 20;
    private static final int LEAVE_LOOP = 2;
    private static final int MAX_BRACKETS = 30;
    private static final int MAX_TOKENS = 1_000;
    private static final int MAX_NAME_LENGTH = 200;

    /** The prediction cache grows with every new shape of expression, so it is replaced after this much work. */
    private static final long MAX_CACHED_STEPS = 5_000_000;

    private record PredictionCache(DFA[] decisions, PredictionContextCache contexts, AtomicLong steps) {
        PredictionCache() {
            this(
                    IntStream.range(0, _ATN.getNumberOfDecisions())
                            .mapToObj(i -> new DFA(_ATN.getDecisionState(i), i))
                            .toArray(DFA[]::new),
                    new PredictionContextCache(),
                    new AtomicLong());
        }
    }

    private static final AtomicReference<PredictionCache> CACHE = new AtomicReference<>(new PredictionCache());

    /** The names that the text itself defines. */
    final Set<String> localNames = new HashSet<>();

    int steps;

    /** @param isDeclared tests a name, which may then contain spaces, keywords and operators */
    BoundedFeelGrammar(String text, Predicate<String> isDeclared) {
        super(null);
        setTokenStream(new CommonTokenStream(lexer(text)) {
            @Override
            public void consume() {
                spend(STEPS_PER_TOKEN);
                super.consume();
            }
        });
        PredictionCache cache =
                CACHE.updateAndGet(old -> old.steps().get() > MAX_CACHED_STEPS ? new PredictionCache() : old);
        setInterpreter(new ParserATNSimulator(this, _ATN, cache.decisions(), cache.contexts()) {
            @Override
            public int adaptivePredict(TokenStream input, int decision, ParserRuleContext context) {
                return isOperandOfIn(context) ? LEAVE_LOOP : super.adaptivePredict(input, decision, context);
            }

            @Override
            protected void closure_(
                    ATNConfig config,
                    ATNConfigSet configs,
                    Set<ATNConfig> busy,
                    boolean predicates,
                    boolean uncached,
                    int depth,
                    boolean atEnd) {
                if (uncached) {
                    spend(1);
                } else {
                    cache.steps().incrementAndGet();
                }
                super.closure_(config, configs, busy, predicates, uncached, depth, atEnd);
            }
        });
        setHelper(new NameResolver(isDeclared.or(localNames::contains)));
        setErrorHandler(new BailErrorStrategy());
        removeErrorListeners();
    }

    static String normalize(String name) {
        return StringEvalHelper.normalizeVariableName(name.replace("`", ""));
    }

    /** The grammar would read {@code x in list and y} as {@code x in (list and y)}. */
    private static boolean isOperandOfIn(ParserRuleContext context) {
        ParserRuleContext outer = context;
        while (outer instanceof ComparisonExpressionContext
                || outer instanceof ConditionalAndExpressionContext
                || outer instanceof ConditionalOrExpressionContext) {
            outer = outer.getParent();
        }
        return outer != context && outer.getParent().getParent() instanceof RelExpressionValueContext;
    }

    private void spend(int work) {
        steps += work;
        EvaluationBudget.require(steps <= MAX_STEPS);
    }

    @Override
    public Token consume() {
        EvaluationBudget.require(getContext().depth() <= MAX_RULE_DEPTH);
        return super.consume();
    }

    private static Lexer lexer(String text) {
        return new FEEL_1_1Lexer(CharStreams.fromString(text)) {
            private int previous;
            private int open;
            private int tokens;

            @Override
            public Token emit() {
                // The grammar would read ==, =>, =< and <> as a comparison with a range.
                FeelValues.requireType(!(getType() == EQUAL || getType() == LT && previous != FUNCTION)
                        || "=<>".indexOf(_input.LA(1)) < 0);
                previous = getType();
                open = switch (getType()) {
                    case LPAREN, LBRACK, LBRACE -> open + 1;
                    case RPAREN, RBRACK, RBRACE -> Math.max(0, open - 1);
                    default -> open;
                };
                EvaluationBudget.require(open <= MAX_BRACKETS && ++tokens <= MAX_TOKENS);
                if (getText().equals("`")) {
                    do {
                        _input.consume(); // fails at the end of the text
                    } while (_input.LA(-1) != '`');
                    setType(Identifier);
                }
                return super.emit();
            }
        };
    }

    /** Reads the longest known name (DMN 1.5 §10.3.1.6). The library would also accept the start of a name. */
    private final class NameResolver extends ParserHelper {

        private final Predicate<String> isKnown;
        private int lastToken;
        private boolean property;

        NameResolver(Predicate<String> isKnown) {
            this.isKnown = isKnown;
        }

        @Override
        public void defineVariable(String name) {
            localNames.add(normalize(name));
        }

        @Override
        public void startVariable(Token first) {
            lastToken = first.getTokenIndex();
            property = lastToken > 0 && _input.LA(-2) == DOT;
            for (int i = 1;
                    i < MAX_NAME_TOKENS
                            && _input.LA(i) != EOF
                            && _input.LT(i).getStopIndex() - first.getStartIndex() < MAX_NAME_LENGTH;
                    i++) {
                if (isKnown.test(normalize(first.getInputStream()
                        .getText(Interval.of(first.getStartIndex(), _input.LT(i).getStopIndex()))))) {
                    lastToken = _input.LT(i).getTokenIndex();
                }
            }
        }

        @Override
        public boolean followUp(Token next, boolean predicting) {
            return next.getTokenIndex() <= lastToken || property && next.getType() == Identifier;
        }
    }
}
