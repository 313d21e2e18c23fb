package org.chancery.features.voting.engine;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.scenario.ScenarioAssertion;
import org.chancery.engine.scenario.ScenarioDriver;
import org.chancery.engine.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.scenario.ScenarioScript.Line;
import org.chancery.engine.scenario.SentenceWording;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Election;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.board.BulletinBoard.Turnout;

/** The scenario sentences for the current case's election. They create and check real proofs. */
final class VotingSentences {

    static final List<Sentence> ALL = List.of(
            sentence(
                    "the trustees generate the key",
                    "密钥保管人生成密钥",
                    true,
                    (line, driver) -> simulator(driver).generateKey()),
            sentence("voter <key> chooses option <number>", "选民 <键> 选择第 <数目> 项", true, VotingSentences::vote),
            sentence("voter <key> votes on paper", "选民 <键> 投纸质票", true, VotingSentences::voteOnPaper),
            sentence("trustees <text> decrypt", "密钥保管人 <文字> 解密", true, VotingSentences::decrypt),
            sentence("voter <key> is refused with <code>", "选民 <键> 因 <代码> 不能投票", false, VotingSentences::assertRefused),
            sentence(
                    "<number> online ballots count and <number> are overridden",
                    "网络选票 <数目> 张有效， <数目> 张被纸质票取代",
                    false,
                    VotingSentences::assertTurnout));

    private VotingSentences() {}

    private static Sentence sentence(
            String english, String chinese, boolean isAction, BiConsumer<Line, ScenarioDriver> step) {
        return new Sentence(
                new SentenceWording(english, chinese), isAction, (line, run) -> step.accept(line, run.driver()));
    }

    private static void vote(Line line, ScenarioDriver driver) {
        ElectionSimulator simulator = simulator(driver);
        simulator.vote(simulator.voter(line.argument(0)), Integer.parseInt(line.argument(1)));
    }

    private static void voteOnPaper(Line line, ScenarioDriver driver) {
        simulator(driver).voteOnPaper(List.of(line.argument(0)));
    }

    private static void decrypt(Line line, ScenarioDriver driver) {
        List<Integer> seats = Stream.of(line.argument(0).split("[, ]+"))
                .map(seat -> seat.matches("[1-9]\\d?") ? Integer.parseInt(seat) : Integer.MAX_VALUE)
                .toList();
        Election election = election(driver);
        if (election.phase() != ElectionService.Phase.DECRYPTING
                || seats.stream()
                        .anyMatch(seat -> seat > election.terms().trustees().size())) {
            throw new EngineException.NotPermitted("election.other-round", Map.of());
        }
        seats.forEach(seat -> simulator(driver).submit(seat, Round.DECRYPTION));
    }

    private static void assertRefused(Line line, ScenarioDriver driver) {
        ElectionSimulator simulator = simulator(driver);
        String found = "admitted";
        try {
            elections(driver).enterBooth(simulator.voter(line.argument(0)), simulator.election());
        } catch (EngineException.NotPermitted refusal) {
            found = refusal.code();
        }
        ScenarioAssertion.assertEqual(line.argument(1), found);
    }

    private static void assertTurnout(Line line, ScenarioDriver driver) {
        Turnout turnout = elections(driver)
                .findBoard(election(driver).id())
                .orElseThrow(() -> driver.notOpen(CollectBallotsTask.TEMPLATE.name()))
                .turnout();
        ScenarioAssertion.assertEqual(
                List.of(Integer.valueOf(line.argument(0)), Integer.valueOf(line.argument(1))),
                List.of(turnout.counted(), turnout.overridden()));
    }

    private static ElectionSimulator simulator(ScenarioDriver driver) {
        return new ElectionSimulator(
                driver.environment(),
                election(driver).id(),
                driver.environment().actors());
    }

    private static Election election(ScenarioDriver driver) {
        return elections(driver)
                .findByCase(driver.currentCase().number())
                .orElseThrow(() -> driver.notOpen(CreateElectionTask.TEMPLATE.name()));
    }

    private static ElectionService elections(ScenarioDriver driver) {
        return driver.environment().service(ElectionService.class);
    }
}
