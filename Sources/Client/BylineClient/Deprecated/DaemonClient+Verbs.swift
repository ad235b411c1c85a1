@available(*, deprecated, message: "use perform(_:_:_:)")
extension DaemonClient {
    /// `POST /v1/locks/{article}/claim`.
    public func claim(
        _ article: String, _ request: ClaimRequest = ClaimRequest()
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .claim), request)
    }

    /// `POST /v1/locks/{article}/release`.
    public func release(
        _ article: String, revision: String? = nil
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .release), ReleaseRequest(revision: revision))
    }

    /// `POST /v1/locks/{article}/take`.
    public func take(
        _ article: String, _ request: TakeRequest = TakeRequest()
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .take), request)
    }

    /// `POST /v1/locks/{article}/wait`.
    public func wait(
        for article: String, _ request: WaitRequest = WaitRequest()
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .wait), request)
    }

    /// `POST /v1/locks/{article}/unwait`.
    public func unwait(
        _ article: String
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .unwait), LockRequest())
    }

    /// `POST /v1/locks/{article}/give`.
    public func give(
        _ article: String, _ request: GiveRequest
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .give), request)
    }

    /// `POST /v1/locks/{article}/ask`.
    public func ask(
        for article: String, _ request: AskRequest = AskRequest()
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .ask), request)
    }

    /// `POST /v1/locks/{article}/answer`.
    public func answer(
        _ article: String, _ request: AnswerRequest
    ) async throws(ClientError) -> LockAnswer {
        try await fetch(path(article, .answer), request)
    }
}

@available(*, deprecated, message: "use check(_:_:)")
extension DaemonClient {
    /// `POST /v1/locks/{article}/check`.
    @_disfavoredOverload
    public func check(
        _ article: String, token: UInt64? = nil, revision: String? = nil
    ) async throws(ClientError) -> CheckAnswer {
        try await fetch(path(article, .check), CheckRequest(token: token, revision: revision))
    }
}

@available(*, deprecated, message: "use vouch(for:own:)")
extension DaemonClient {
    /// `POST /v1/devices`.
    @discardableResult
    public func vouch(_ request: DeviceRequest) async throws(ClientError) -> [Device] {
        try await fetch("/v1/devices", request)
    }
}
