internal import FoundationEssentials
public import Newsroom
public import Replication

/// A newsroom that was just founded.
public struct Founded: Sendable {
    /// The newsroom.
    public let newsroom: NewsroomID
    /// Its first fact.
    public let genesis: Fact
    /// The private half of the recovery key as a code, to be shown once and kept on paper: it can
    /// grant an admin when the last one is lost.
    public let recovery: String
    /// The first key of its multicast.
    public let newsroomKey: NewsroomKey
}

/// The founding of newsrooms.
public enum Founding {
    /// Founds a newsroom, with the system's randomness.
    public static func found(
        name: Text, policy: LockPolicy, names: Names, identity: Identity
    ) -> Founded {
        var system = SystemRandomNumberGenerator()
        return found(
            name: name, policy: policy, names: names, identity: identity, using: &system)
    }

    /// Founds a newsroom. Outside of simulations, nobody may guess what `random` gives.
    public static func found(
        name: Text, policy: LockPolicy, names: Names, identity: Identity,
        using random: inout some RandomNumberGenerator
    ) -> Founded {
        let recovery = Identity(using: &random)
        let nonce = randomBytes(WireLimits.genesisNonceBytes, using: &random)
        let genesis = genesis(
            Genesis(
                name: name, policy: policy, recoveryKey: recovery.member.key, founder: names,
                sealingKey: identity.sealingKey),
            nonce: nonce, identity: identity)
        let newsroomKey = NewsroomKey(generation: 1, secret: .random(using: &random))
        return Founded(
            newsroom: NewsroomID(of: genesis.id), genesis: genesis,
            recovery: CodeText.encode(recovery.seed, as: .recovery),
            newsroomKey: newsroomKey)
    }

    /// A fact of the recovery key. By its grant a member, which has redeemed an invite, is an admin
    /// senior to all others; by its configuration others vote.
    ///
    /// - Parameters:
    ///   - code: a text that contains `Founded.recovery`. The roster checks that it is this
    ///     newsroom's.
    ///   - lamport: above all stamps known: of two such facts the later one goes before.
    public static func recovery(
        code: String, _ body: FactBody, in newsroom: NewsroomID, lamport: LamportStamp
    ) throws(CodeError) -> Fact {
        let seed: [UInt8]
        do {
            seed = try CodeText.find(in: code, as: .recovery)
        } catch {
            guard let old = try Format1RecoveryCode.seed(of: code) else { throw error }
            seed = old
        }
        let recovery = Identity(checkedSeed: seed)
        return Signer(identity: recovery, newsroom: newsroom).sign(body, lamport: lamport)
    }

    /// The founder's word that these members vote, which needs nobody else's.
    package static func voters(
        _ members: [MemberID], by founder: Signer, after first: FactID, lamport: LamportStamp
    ) -> [Fact] {
        let next = founder.sign(
            .configuration(Configuration(previous: first, voters: members.sorted())),
            lamport: lamport)
        let acceptance = Acceptance(
            configuration: first, ballot: StampID(lamport: lamport, member: next.author),
            next: next.id)
        return [next, founder.sign(.acceptance(acceptance), lamport: lamport.advanced())]
    }

    /// The first fact of a newsroom; it names no newsroom, for its digest will be the name.
    private static func genesis(
        _ genesis: Genesis, nonce: [UInt8], identity: Identity
    ) -> Fact {
        var field = FactCodec.field(.genesis(genesis), lamport: .zero)
        field.genesis.nonce = Data(nonce)
        let content = statementContent(
            newsroom: nil, member: identity.member, kind: .fact(field))
        return Fact(
            author: identity.member, lamport: .zero, body: .genesis(genesis),
            statement: SignedStatement(
                content: content, signature: identity.signature(over: content)))
    }
}
