internal import FoundationEssentials
public import NewsroomValues
public import Replication

/// Decodes entries that were stored as signed statements, such as the evidence in the journal.
public enum StoredEntry {
    /// Decodes an entry without its certificate. The signature was verified before the entry was
    /// stored.
    ///
    /// - Throws: `WireError`, such as `malformed` or `otherNewsroom`.
    public static func read(
        _ statement: SignedStatement, in newsroom: NewsroomID
    ) throws(WireError) -> NewsroomEntry {
        try EntryCodec.value(of: ParsedStatement(kept: statement, in: newsroom))
    }

    /// Returns the encoded key of an entry.
    public static func key(of entry: NewsroomEntry) -> [UInt8] { EntryCodec.bytes(of: entry.key) }

    /// Encodes an entry's claim with its verified acks. Returns no bytes unless the claim has a
    /// certificate.
    public static func certifiedClaim(of entry: NewsroomEntry) -> [UInt8] {
        guard case .claim(let claim) = entry.payload.body, claim.certificate != nil else {
            return []
        }
        return ClaimCodec.encode(claim)
    }

    /// Decodes an entry and restores its certificate from the result of `certifiedClaim(of:)`. The
    /// certificate is not verified again.
    ///
    /// - Throws: `WireError`, such as `malformed` or `otherNewsroom`.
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
    /// Verifies a change from another member's journal, which takes about 0.1 ms per signature,
    /// including those of the acks. Returns nil unless the change is a claim signed by one of
    /// `members`.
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
