package org.chancery.features.voting.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.features.voting.ElectionService.Election;

/** Lists the latest elections. */
@Route(ElectionsView.ROUTE)
@PermitAll
public class ElectionsView extends AbstractConsoleView {

    static final String ROUTE = "elections";

    ElectionsView(VotingScreenContext context) {
        super("elections.title");
        add(new H1(t("elections.title")), Widgets.lead(t("elections.lead")));
        List<Election> elections = context.elections().list(0);
        if (elections.isEmpty()) {
            add(Widgets.emptyState(t("elections.empty")));
            return;
        }
        List<String> waiting = context.elections().listTurns(CurrentUser.actor()).stream()
                .map(turn -> turn.election().id())
                .toList();
        DataTable table =
                DataTable.translated("elections.title", "elections.name", "elections.phase", "elections.closes");
        for (Election election : elections) {
            table.addRow(
                    new Anchor(ElectionView.path(election), election.terms().name()),
                    text(election.terms()
                            .reporting()
                            .findAnnouncement(getLocale())
                            .orElse(t(
                                    waiting.contains(election.id())
                                            ? "elections.your-turn"
                                            : "election.phase." + election.phase()))),
                    text(election.closesAt()
                            .map(at -> context.time().dateTime(at, getLocale()))
                            .orElse("–")));
        }
        add(table, new Paragraph(PortalPaths.link(BulletinBoardController.PATH, t("elections.all"))));
    }
}
