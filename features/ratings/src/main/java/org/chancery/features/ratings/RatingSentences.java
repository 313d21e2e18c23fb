package org.chancery.features.ratings;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.scenario.ScenarioAssertion;
import org.chancery.engine.scenario.ScenarioDriver;
import org.chancery.engine.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.scenario.ScenarioScript.Line;
import org.chancery.engine.scenario.ScenarioStepException;
import org.chancery.engine.scenario.SentenceWording;
import org.chancery.features.ratings.RatingService.Exclusion;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.features.ratings.RatingService.Rating;

/** The scenario sentences that give and check a rating. */
final class RatingSentences {

    static final List<Sentence> ALL = List.of(
            new Sentence(
                    new SentenceWording("the applicant rates it <grade>", "申请人评价为 <等级>"),
                    true,
                    (line, run) -> rate(line, run.driver())),
            new Sentence(
                    new SentenceWording("the rating stands", "评价有效"),
                    false,
                    (line, run) -> assertExclusion(Optional.empty(), run.driver())),
            new Sentence(
                    new SentenceWording("the rating is excluded as <ground>", "评价因 <事由> 被剔除"),
                    false,
                    (line, run) -> assertExclusion(Optional.of(line.enumArgument(0, Exclusion.class)), run.driver())));

    private RatingSentences() {}

    /** Rates the current case and selects the follow-up case, if one is started. */
    private static void rate(Line line, ScenarioDriver driver) {
        Grade grade = line.enumArgument(0, Grade.class);
        String number = driver.currentCase().number();
        RatingService ratings = driver.environment().service(RatingService.class);
        ratings.rate(driver.applicant(), number, grade, line.textValue("comment"), line.textValue("phone"));
        currentRating(driver).followUp().ifPresent(driver::addCase);
    }

    private static void assertExclusion(Optional<Exclusion> expected, ScenarioDriver driver) {
        ScenarioAssertion.assertEqual(expected, currentRating(driver).excluded());
    }

    private static Rating currentRating(ScenarioDriver driver) {
        return driver.environment()
                .service(RatingService.class)
                .find(driver.applicant(), driver.currentCase().number())
                .orElseThrow(() -> new ScenarioStepException("scenario.not-rated"));
    }
}
