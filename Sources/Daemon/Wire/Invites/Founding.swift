internal import FoundationEssentials
public import NewsroomValues
public import Replication

public struct FoundedNewsroom: Sendable {
    public let newsroom: NewsroomID
    /// The newsroom's first fact.
    public let genesis: Fact
    /// The recovery code, which encodes the private recovery key. It is shown once and should be
    /// kept on paper, because it can appoint an admin after the last one is lost.
    public let recovery: String
    /// The first key for encrypting multicast.
    public let newsroomKey: NewsroomKey
}

/// Creates newsrooms, and signs facts with the recovery key.
public enum Founding {
    /// Founds a newsroom using the system's random number generator.
    public static func found(
        name: Text, policy: LockPolicy, names: Names, identity: Identity
    ) -> FoundedNewsroom {
        var system = SystemRandomNumberGenerator()
        return found(
            name: name, policy: policy, names: names, identity: identity, using: &system)
    }

    /// Founds a newsroom. Outside simulations, `random` must be cryptographically secure.
    public static func found(
        name: Text, policy: LockPolicy, names: Names, identity: Identity,
        using random: inout some RandomNumberGenerator
    ) -> FoundedNewsroom {
        let recovery = Identity(using: &random)
        let nonce = randomBytes(WireLimits.genesisNonceBytes, using: &random)
        let genesis = genesis(
            Genesis(
                name: name, policy: policy, recoveryKey: recovery.member.key, founder: names,
                sealingKey: identity.sealingKey),
            nonce: nonce, identity: identity)
        let newsroomKey = NewsroomKey(generation: 1, secret: .random(using: &random))
        return FoundedNewsroom(
            newsroom: NewsroomID(of: genesis.id), genesis: genesis,
            recovery: CodeText.encode(recovery.seed, as: .recovery),
            newsroomKey: newsroomKey)
    }

    /// Signs a fact with the recovery key. A grant makes a member that has redeemed an invite an
    /// admin, senior to all others. A configuration replaces the voters.
    ///
    /// - Parameters:
    ///   - code: Text that contains the recovery code. The roster checks that the key belongs to
    ///     this newsroom.
    ///   - lamport: A stamp above all known stamps. Of two recovery facts, the later one wins.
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

    /// Returns the facts that make `members` the voters. The founder is the only voter so far, so
    /// its own acceptance is enough.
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

    /// Signs a newsroom's first fact. It has no newsroom id, because the id is derived from its
    /// digest.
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
