package org.chancery.features.voting.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.voting.ElectionService.Board;
import org.chancery.features.voting.ElectionService.Election;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.ElectionService.Turn;
import org.chancery.features.voting.board.BulletinBoard.Turnout;

/** Shows an election, with whatever the user can do in it now: vote, act as a trustee, or record paper votes. */
@Route(ElectionsView.ROUTE + "/:id")
@PermitAll
public class ElectionView extends AbstractConsoleView implements BeforeEnterObserver {

    /** The user's part of the page. It is redrawn only when this changes, which keeps what they have entered. */
    private record Task(Phase phase, boolean recordsPaper, Optional<Round> round, Optional<Integer> seat) {}

    private final transient VotingScreenContext context;
    private final Paragraph status = Widgets.lead("");
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div work = new Div();
    private final Div progress = new Div();
    private transient Election shown;
    private transient Task task;

    ElectionView(VotingScreenContext context) {
        super("elections.title");
        this.context = context;
        addClassName("election");
        context.changes().subscribe(this, this::refresh);
    }

    static String path(Election election) {
        return ElectionsView.ROUTE + "/" + election.id();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        Election election;
        try {
            election =
                    context.elections().get(event.getRouteParameters().get("id").orElseThrow());
        } catch (EngineException.NotFound unknown) {
            event.rerouteToError(NotFoundException.class);
            return;
        }
        setPageTitle(election.terms().name());
        task = null;
        feedback.removeAll();
        removeAll();
        add(new H1(election.terms().name()), status, feedback, work, progress);
        add(new Paragraph(PortalPaths.link(BulletinBoardController.path(election.id()), t("election.board"))));
        show(election);
    }

    private void refresh() {
        Optional.ofNullable(shown)
                .map(election -> context.elections().get(election.id()))
                .filter(election -> !election.equals(shown))
                .ifPresent(this::show);
    }

    private void show(Election election) {
        shown = election;
        status.setText(context.describeStatus(election, getLocale()));
        Actor user = CurrentUser.actor();
        Optional<Round> round = election.round();
        Task next = new Task(
                election.phase(),
                election.phase().acceptsPaperVotes()
                        && (election.terms().isPollingClerk(user)
                                || election.terms().isChecker(user)),
                round,
                round.flatMap(current -> findSeat(election, current, user)));
        if (!next.equals(task)) {
            task = next;
            showTask(election);
        }
        progress.removeAll();
        if (!election.seatsOf(user).isEmpty()) {
            round.ifPresent(current -> showProgress(election, current));
        }
    }

    /** Another member of a seat's group may stand in, if the trustee has given them the code. */
    private Optional<Integer> findSeat(Election election, Round round, Actor user) {
        List<Integer> seats = election.seatsOf(user);
        return context.elections().listTurns(user).stream()
                .filter(turn -> turn.election().id().equals(election.id()))
                .map(Turn::seat)
                .findFirst()
                .or(() -> seats.stream()
                        .filter(seat -> seats.size() == 1 && !election.hasSent(seat, round))
                        .findFirst());
    }

    private void showTask(Election election) {
        work.removeAll();
        Actor user = CurrentUser.actor();
        if (task.seat().isEmpty()
                && !election.terms().details().isEmpty()
                && !task.phase().isFinal()) {
            Paragraph details = Widgets.styled(new Paragraph(election.terms().details()), "election-details");
            details.getElement().setAttribute("translate", "no");
            work.add(details);
        }
        try {
            if (task.phase() == Phase.OPEN && user.hasRole(Actor.Role.APPLICANT)) {
                work.add(new BoothPanel(context, election, feedback));
            } else {
                work.addComponentAsFirst(new Paragraph(election.terms().question()));
            }
            if (task.phase() == Phase.DECIDED) {
                context.elections().findBoard(election.id()).ifPresent(board -> showResult(election, board));
            }
            if (task.phase() == Phase.VOID) {
                work.add(MessageBanner.note(t("election.void"), t("election.void.text")));
            }
            if (task.seat().isPresent()) {
                work.add(new TrusteePanel(context, election, task.seat().get(), feedback, this::refresh));
            } else if (!election.seatsOf(user).isEmpty() && task.phase() != Phase.VOID) {
                work.add(Widgets.muted(t(task.phase().isFinal() ? "trustee.ended" : "trustee.idle")));
            }
        } catch (EngineException.NotPermitted refusal) {
            work.add(MessageBanner.note(t("booth.refused"), context.errors().text(refusal, getLocale())));
        } catch (EngineException unavailable) {
            work.add(context.errors().banner(unavailable, getLocale()));
        }
        if (task.recordsPaper()) {
            work.add(new PaperVotersPanel(context, election));
        }
    }

    private void showResult(Election election, Board board) {
        board.outcome().ifPresent(outcome -> {
            DataTable table = DataTable.translated("board.result", "board.option", "board.total");
            List<String> options = election.terms().options();
            for (int choice = 1; choice <= options.size(); choice++) {
                table.addRow(
                        text(options.get(choice - 1)),
                        text(outcome.totals().get(choice).toString()));
            }
            table.addRow(
                    text(t("election.blank")), text(outcome.totals().getFirst().toString()));
            if (outcome.unopened() > 0) {
                table.addRow(text(t("election.unopened")), text(Integer.toString(outcome.unopened())));
            }
            Turnout turnout = board.turnout();
            work.add(
                    table,
                    new Paragraph(
                            t("board.result.turnout", turnout.counted() + turnout.paperVoters(), turnout.voters())));
        });
    }

    private void showProgress(Election election, Round round) {
        List<String> groups = election.terms().trustees();
        DataTable table = DataTable.translated("trustee.progress", "trustee.seat", "elections.phase");
        for (int seat = 1; seat <= groups.size(); seat++) {
            table.addRow(
                    text(seat + ". " + Widgets.departmentName(this, groups.get(seat - 1))),
                    text(t(election.hasSent(seat, round) ? "trustee.done" : "trustee.waiting")));
        }
        progress.add(
                new H2(t("trustee.progress")),
                new Paragraph(t("trustee.progress." + round, election.terms().threshold())),
                table);
    }
}
