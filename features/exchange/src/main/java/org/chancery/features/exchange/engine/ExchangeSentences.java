package org.chancery.features.exchange.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.json.JsonCodec;
import org.chancery.engine.scenario.ScenarioAssertion;
import org.chancery.engine.scenario.ScenarioDriver;
import org.chancery.engine.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.scenario.ScenarioScript.Line;
import org.chancery.engine.scenario.ScenarioValueCodec;
import org.chancery.engine.scenario.SentenceWording;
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
            action("peer <peer> calls <offer> and gets <fields>", "对方 <对方> 调用 <接口> 得到 <字段>", (line, driver) -> {
                OfferService.Response response = call(line, driver);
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
                    (line, driver) -> ScenarioAssertion.assertEqual(
                            line.argument(2), call(line, driver).status())));

    private ExchangeSentences() {}

    private static Sentence action(String english, String chinese, BiConsumer<Line, ScenarioDriver> step) {
        return new Sentence(
                new SentenceWording(english, chinese), true, (line, run) -> step.accept(line, run.driver()));
    }

    private static void setAnswer(Line line, ScenarioDriver driver) {
        Connector connector = Connector.parse(findFile(driver, line.argument(0), Connector.SUFFIX));
        String body = JsonCodec.write(
                ScenarioValueCodec.toFormValues(connector.response().fields(), line.values()));
        peers(driver).setReply(connector.name(), Optional.of(new Reply(200, body)));
    }

    private static void setCondition(Line line, ScenarioDriver driver) {
        findFile(driver, line.argument(0), Connector.SUFFIX);
        Optional<Integer> status =
                Optional.ofNullable(Connector.MOCK_ERRORS.get(line.enumArgument(1, Condition.class).error));
        peers(driver).setReply(line.argument(0), status.map(code -> new Reply(code, "")));
    }

    private static OfferService.Response call(Line line, ScenarioDriver driver) {
        Offer offer = Offer.parse(findFile(driver, line.argument(1), Offer.SUFFIX));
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
            values.putIfAbsent(Offer.CASE, driver.currentCase().number());
        }
        OfferService.Response response = peers(driver).call(line.argument(0), offer.name(), values);
        if (offer.operation() instanceof Offer.Opening && response.values().get(Offer.CASE) instanceof String opened) {
            driver.addCase(opened);
        }
        return response;
    }

    private static String findFile(ScenarioDriver driver, String name, String suffix) {
        return driver.environment()
                .transactions()
                .run(connection -> new CatalogueRepository(connection).find(name + suffix))
                .orElseThrow(() -> new NotPermitted("exchange.undeclared", Map.of("name", name)))
                .file();
    }

    private static SimulatedPeerService peers(ScenarioDriver driver) {
        return driver.environment().service(SimulatedPeerService.class);
    }
}
