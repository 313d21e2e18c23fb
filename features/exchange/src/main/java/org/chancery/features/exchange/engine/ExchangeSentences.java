package org.chancery.features.exchange.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.scenario.ScenarioAssertion;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.features.exchange.HttpTransport.Reply;
import org.chancery.features.exchange.OfferService;

/** The scenario sentences about connectors and offers. Lists of fields have commas, without spaces. */
final class ExchangeSentences {

    private enum Condition {
        WORKING(""),
        DOWN("unavailable"),
        REFUSING("refused"),
        EMPTY("absent");

        private final String error;

        Condition(String error) {
            this.error = error;
        }
    }

    static final List<Sentence> ALL = List.of(
            action("connector <connector> answers", "连接器 <连接器> 答复", ExchangeSentences::setAnswer),
            action("connector <connector> is <condition>", "连接器 <连接器> 的状态是 <状况>", ExchangeSentences::setCondition),
            action("peer <peer> calls <offer> and gets <fields>", "对方 <对方> 调用 <接口> 得到 <字段>", (line, scenario) -> {
                OfferService.Response response = call(line, scenario);
                ScenarioAssertion.assertEqual("answered", response.status());
                ScenarioAssertion.assertEqual(
                        Stream.of(line.argument(2).split(","))
                                .filter(key -> !key.equals("nothing"))
                                .sorted()
                                .toList(),
                        response.values().keySet().stream().sorted().toList());
            }),
            action(
                    "peer <peer> calls <offer> and is <status>",
                    "对方 <对方> 调用 <接口> 结果是 <状态>",
                    (line, scenario) -> ScenarioAssertion.assertEqual(
                            line.argument(2), call(line, scenario).status())));

    private ExchangeSentences() {}

    private static Sentence action(String english, String chinese, BiConsumer<ScenarioLine, ScenarioContext> step) {
        return new Sentence(new SentenceWording(english, chinese), true, step);
    }

    private static void setAnswer(ScenarioLine line, ScenarioContext scenario) {
        Connector connector = Connector.parse(findFile(scenario, line.argument(0), Connector.SUFFIX));
        String body = JsonCodec.write(
                ScenarioValueCodec.toFormValues(connector.response().fields(), line.values()));
        peers(scenario).setReply(connector.name(), Optional.of(new Reply(200, body)));
    }

    private static void setCondition(ScenarioLine line, ScenarioContext scenario) {
        findFile(scenario, line.argument(0), Connector.SUFFIX);
        Optional<Integer> status =
                Optional.ofNullable(Connector.MOCK_ERRORS.get(line.enumArgument(1, Condition.class).error));
        peers(scenario).setReply(line.argument(0), status.map(code -> new Reply(code, "")));
    }

    private static OfferService.Response call(ScenarioLine line, ScenarioContext scenario) {
        Offer offer = Offer.parse(findFile(scenario, line.argument(1), Offer.SUFFIX));
        Map<String, Object> values =
                ScenarioValueCodec.toFormValues(offer.form().fields(), line.values());
        if (offer.operation() instanceof Offer.Feed && values.get(Offer.ROWS) instanceof List<?> rows) {
            values.put(
                    Offer.ROWS,
                    rows.stream()
                            .map(row -> row instanceof Map<?, ?> cells
                                    ? ScenarioValueCodec.toFormValues(
                                            offer.form().fields(), cells)
                                    : row)
                            .toList());
        } else if (offer.operation() instanceof Offer.Delivery) {
            values.putIfAbsent(Offer.CASE, scenario.caseNumber());
        }
        OfferService.Response response = peers(scenario).call(line.argument(0), offer.name(), values);
        if (offer.operation() instanceof Offer.Opening && response.values().get(Offer.CASE) instanceof String opened) {
            scenario.addCase(opened);
        }
        return response;
    }

    private static String findFile(ScenarioContext scenario, String name, String suffix) {
        return scenario.transactions()
                .run(connection -> new CatalogueRepository(connection).find(name + suffix))
                .orElseThrow(() -> new NotPermitted("exchange.undeclared", Map.of("name", name)))
                .file();
    }

    private static SimulatedPeerService peers(ScenarioContext scenario) {
        return scenario.service(SimulatedPeerService.class);
    }
}
