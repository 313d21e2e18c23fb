package org.chancery.features.ratings;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.spi.scenario.ScenarioAssertion;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.features.ratings.RatingService.Exclusion;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.features.ratings.RatingService.Rating;

/** The scenario sentences that give and check a rating. */
final class RatingSentences {

    static final List<Sentence> ALL = List.of(
            new Sentence(
                    new SentenceWording("the applicant rates it <grade>", "申请人评价为 <等级>"),
                    true,
                    (line, scenario) -> rate(line, scenario)),
            new Sentence(
                    new SentenceWording("the rating stands", "评价有效"),
                    false,
                    (line, scenario) -> assertExclusion(Optional.empty(), scenario)),
            new Sentence(
                    new SentenceWording("the rating is excluded as <ground>", "评价因 <事由> 被剔除"),
                    false,
                    (line, scenario) -> assertExclusion(Optional.of(line.enumArgument(0, Exclusion.class)), scenario)));

    private RatingSentences() {}

    /** Rates the current case and selects the follow-up case, if one is started. */
    private static void rate(ScenarioLine line, ScenarioContext scenario) {
        Grade grade = line.enumArgument(0, Grade.class);
        String number = scenario.caseNumber();
        RatingService ratings = scenario.service(RatingService.class);
        ratings.rate(scenario.applicant(), number, grade, line.textValue("comment"), line.textValue("phone"));
        currentRating(scenario).followUp().ifPresent(scenario::addCase);
    }

    private static void assertExclusion(Optional<Exclusion> expected, ScenarioContext scenario) {
        ScenarioAssertion.assertEqual(expected, currentRating(scenario).excluded());
    }

    private static Rating currentRating(ScenarioContext scenario) {
        return scenario.service(RatingService.class)
                .find(scenario.applicant(), scenario.caseNumber())
                .orElseThrow(() -> new ScenarioStepException("scenario.not-rated"));
    }
}
