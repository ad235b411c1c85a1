internal import FoundationEssentials
public import Newsroom
public import Replication

/// Entries that were kept as the bytes that their members signed, such as a journal's evidence.
public enum KeptEntry {
    /// The entry that `statement` says, without its certificate; its signature was verified before
    /// it was kept.
    ///
    /// - Throws: `malformed`, `otherNewsroom` and the like.
    public static func read(
        _ statement: SignedStatement, in newsroom: NewsroomID
    ) throws(WireError) -> NewsroomEntry {
        try EntryCodec.value(of: ParsedStatement(kept: statement, in: newsroom))
    }

    /// The bytes of an entry's key.
    public static func key(of entry: NewsroomEntry) -> [UInt8] { EntryCodec.bytes(of: entry.key) }

    /// An entry's claim with the acks that were found valid; empty unless it has a certificate.
    public static func certifiedClaim(of entry: NewsroomEntry) -> [UInt8] {
        guard case .claim(let claim) = entry.payload.body, claim.certificate != nil else {
            return []
        }
        return ClaimCodec.encode(claim)
    }

    /// The entry with the certificate of `certifiedClaim(of:)`, which is not verified again.
    ///
    /// - Throws: `malformed`, `otherNewsroom` and the like.
    public static func read(
        _ statement: SignedStatement, certifiedClaim bytes: [UInt8], in newsroom: NewsroomID
    ) throws(WireError) -> NewsroomEntry {
        let entry = try read(statement, in: newsroom)
        guard !bytes.isEmpty else { return entry }
        let claim = try ClaimCodec.decode(bytes, member: entry.member, in: newsroom)
        return NewsroomEntry(
            member: entry.member, instance: entry.instance, version: entry.version,
            lamport: entry.lamport, key: entry.key,
            payload: NewsroomPayload(body: .claim(claim), statement: statement),
            census: entry.census)
    }
}

extension JournalEntry {
    /// What another member's journal told, as this one keeps it: some 0.1 ms for each signature,
    /// the acks' included. Nil unless it is a claim of one of `members`, who signed it.
    package init?(
        verifying change: HistoryChange, of members: Set<MemberID>, in newsroom: NewsroomID,
        under policy: LockPolicy, by verifier: any SignatureVerifier = Ed25519Verifier()
    ) {
        guard let parsed = try? ParsedStatement(kept: change.statement, in: newsroom),
            let entry = try? EntryCodec.value(of: parsed),
            case .claim(let claim) = entry.payload.body, (try? parsed.verify(by: verifier)) != nil
        else { return nil }
        var certificates = CertificateReader(newsroom: newsroom, verifier: verifier)
        self.init(
            entry,
            certificate: certificates.read(EntryCodec.certificate(of: parsed), of: claim.certified),
            of: members, under: policy, learned: change.learned)
    }
}
