/// What the user is told when a reservation does not keep its usual promise.
extension Wording {
    /// A change of a reservation of which no colleague's machine has heard.
    package enum UnheardReservation { case begun, ended }

    package func text(of change: UnheardReservation) -> String {
        switch change {
        case .begun:
            t("No colleague knows of this yet, so somebody may claim {article} first.")
        case .ended:
            t("No colleague knows of this yet, so colleagues may still find {article} reserved.")
        }
    }

    package var unstoredReservation: String {
        join([
            t("You reserved {article}, but this machine cannot write to its disk."),
            t("Unless you free some disk space, the reservation lasts only until a restart."),
        ])
    }
}
